import { ACTIVITY_SOURCES } from '../../../functions/common/idle/activity-table.ts';
import { readCounters } from '../../../functions/common/idle/observation.ts';
import { measureServed, type Served } from '../../../functions/common/idle/served.ts';

const PAGE = `process_start_time_seconds 1.7e+09
milvus_proxy_req_count{function_name="Search",node_id="7",status="total"} 13
milvus_proxy_req_count{function_name="Search",node_id="7",status="success"} 8
milvus_proxy_req_count{function_name="Search",node_id="7",status="fail"} 3
milvus_proxy_req_count{function_name="Insert",node_id="7",status="abandon"} 1
milvus_proxy_req_count{function_name="GetLoadState",node_id="7",status="fail"} 50
milvus_proxy_sq_latency_bucket{node_id="7",query_type="search",le="512"} 5
milvus_proxy_sq_latency_bucket{node_id="7",query_type="search",le="1024"} 6
milvus_proxy_sq_latency_bucket{node_id="7",query_type="search",le="+Inf"} 8
milvus_proxy_sq_latency_sum{node_id="7",query_type="search"} 4000
milvus_proxy_sq_latency_count{node_id="7",query_type="search"} 8
milvus_proxy_insert_vectors_count{node_id="7"} 100
`;
const served: Served = { requests: 12, failed: 4, searches: 8, searchMs: 4_000, fastSearches: 6, rows: 100 };
const later: Served = { requests: 17, failed: 5, searches: 12, searchMs: 6_000, fastSearches: 9, rows: 100 };
const ALL = { Requests: 12, RequestsFailed: 4, RowsInserted: 100, SearchMilliseconds: 500, SlowSearches: 2 };

test('of a proxy what was answered is read, without polls and what is in flight; of others nothing', () => {
  expect(ACTIVITY_SOURCES.map((source) => readCounters('one', source, PAGE).served)).toEqual([served, undefined]);
});

test('a minute is what all proxies have added, a new one all that it has', () => {
  const measured = measureServed(
    { old: { startedAt: 1, served } },
    { old: { startedAt: 1, served: later }, new: { startedAt: 2, served }, rootcoord: { startedAt: 1 } },
  );
  expect(measured).toEqual({ ...ALL, Requests: 17, RequestsFailed: 5, SlowSearches: 3 });
});

test('a proxy that was started again at the same address counts from nothing', () => {
  expect(measureServed({ one: { startedAt: 1, served: later } }, { one: { startedAt: 2, served } })).toEqual(ALL);
});

test('without searches there is no time of them', () => {
  const inserted = { ...served, requests: 13, rows: 150 };
  expect(measureServed({ one: { startedAt: 1, served } }, { one: { startedAt: 1, served: inserted } })).toEqual({
    Requests: 1,
    RequestsFailed: 0,
    RowsInserted: 50,
  });
});

test.each([
  ['in which nothing was asked', { startedAt: 1, served }],
  ['of a proxy of which no numbers were kept', { startedAt: 1 }],
  ['of a look that was overtaken', { startedAt: 1, served: later }],
])('nothing is said of a minute %s', (_, before) => {
  expect(measureServed({ one: before }, { one: { startedAt: 1, served } })).toBeUndefined();
});
