/** What was done with a cluster, whoever began it, the newest first. */
import Button from '@cloudscape-design/components/button';
import { useEffect, useState } from 'react';
import { lasted, operationWords, statusWords } from '../../cli/text/operation.ts';
import { since } from '../../cli/text/quantities.ts';
import { useAnswer } from '../api/answer.ts';
import { listOperations } from '../api/client.ts';
import type { Operation } from '../api/contract/types.gen.ts';
import { momentWords } from '../look/moment.ts';
import { awsConsoleLink } from './aws-console.ts';
import { Steps } from './steps.tsx';

const BUSY_MS = 4_000;
const QUIET_MS = 20_000;
const FEW = 8;
/** As many as the API tells at once. */
const MOST = 100;

interface OperationsProps {
  readonly name: string;
  /** The execution that owns the cluster right now. */
  readonly owner: string | undefined;
  readonly now: number;
}

export function Operations({ name, owner, now }: OperationsProps) {
  const [limit, setLimit] = useState(FEW);
  const { value, trouble, again } = useAnswer(
    `operations ${name} ${limit}`,
    () => listOperations(name, limit),
    (page, eager) => (eager || page?.operations.some(isRunning) ? BUSY_MS : QUIET_MS),
  );
  // A sleep is over before a quiet list looks again.
  useEffect(() => {
    if (owner !== undefined) again();
  }, [owner, again]);
  return (
    <section className="card inside" aria-labelledby="operations">
      <h2 id="operations">What was done with it</h2>
      {value === undefined || value.operations.length === 0 ? (
        <p className="unknown">{value === undefined ? (trouble?.message ?? '...') : 'Nothing in the last 90 days.'}</p>
      ) : (
        <ol className="operations">
          {value.operations.map((operation) => (
            <Entry key={operation.arn} cluster={name} operation={operation} now={now} />
          ))}
        </ol>
      )}
      {value?.next === undefined ? null : limit < MOST ? (
        <Button
          onClick={() => {
            setLimit(MOST);
          }}
        >
          Older ones
        </Button>
      ) : (
        <p className="detail">
          Older ones: <code>{`redkite operation list ${name} --before '${value.next}'`}</code>
        </p>
      )}
    </section>
  );
}

const isRunning = ({ status }: Operation) => status === 'RUNNING';

const toneOf = ({ status }: Operation) => (status === 'SUCCEEDED' ? 'good' : status === 'RUNNING' ? 'open' : 'bad');

interface EntryProps {
  readonly cluster: string;
  readonly operation: Operation;
  readonly now: number;
}

function Entry({ cluster, operation, now }: EntryProps) {
  const { execution, arn, startedAt, askedBy, reason, advice } = operation;
  // Steps are asked for while somebody sees them. Those of what runs are shown unasked, and stay when it ends.
  const [open, setOpen] = useState(isRunning(operation));
  const link = awsConsoleLink(arn);
  return (
    <li className={toneOf(operation)}>
      <p>
        <strong>{operationWords(operation)}</strong> {statusWords(operation)}
        <span className="since">
          {isRunning(operation) ? ' for ' : ' after '}
          {lasted(operation, now)}
        </span>
      </p>
      <time dateTime={startedAt} title={momentWords(startedAt)}>
        {since(startedAt, now)}
      </time>
      {reason === undefined ? null : <p>{reason}</p>}
      {advice === undefined ? null : <p className="detail">{advice}</p>}
      {askedBy === undefined ? null : <p className="detail">{`Asked for by ${askedBy}`}</p>}
      <p className="detail">
        {link === undefined ? (
          <code>{execution}</code>
        ) : (
          <a href={link} target="_blank" rel="noreferrer" title="Opens the Step Functions console">
            {execution}
          </a>
        )}
      </p>
      <details
        open={open}
        onToggle={({ currentTarget }) => {
          setOpen(currentTarget.open);
        }}
      >
        <summary>Steps</summary>
        {open ? <Steps cluster={cluster} execution={execution} now={now} /> : null}
      </details>
    </li>
  );
}
