/** What operations of the API have in common, as the document has it (document.ts). */
import { z } from 'zod';
import { clusterNameSchema } from '../../functions/common/cluster/name-schema.ts';
import { PROBLEMS, problemFacts, type ProblemCode } from '../../functions/common/http/problem.ts';

export const namePath = z.object({ name: clusterNameSchema });

const problemSchema = z
  .object({
    type: z.string(),
    title: z.string(),
    status: z.int(),
    code: z.enum(Object.keys(PROBLEMS) as [ProblemCode, ...ProblemCode[]]),
    detail: z.string(),
    errors: z.array(z.object({ field: z.string(), message: z.string() })).optional(),
  })
  .meta({ id: 'Problem', description: 'RFC 9457 problem details; `code` is stable.' });

export const json = (schema: z.ZodType) => ({ 'application/json': { schema } });

/** Of every operation: it may fail, and AWS may not answer. */
const ALWAYS = ['internal', 'unavailable'] as const satisfies ProblemCode[];

export function problems(...codes: ProblemCode[]) {
  const byStatus = Map.groupBy([...codes, ...ALWAYS], (code) => PROBLEMS[code].status);
  return Object.fromEntries(
    [...byStatus].map(([status, ofStatus]) => [
      String(status) as `${400 | 404 | 409 | 413 | 422 | 500 | 503}`,
      {
        description: ofStatus.map((code) => `${PROBLEMS[code].title} (\`${code}\`)`).join('; '),
        ...retryAfter(ofStatus),
        content: { 'application/problem+json': { schema: problemSchema } },
      },
    ]),
  );
}

/** The header of an answer that says when to send the same request again. */
function retryAfter(codes: readonly ProblemCode[]) {
  const [example] = codes.map((code) => problemFacts(code).retryAfter).filter((seconds) => seconds !== undefined);
  if (example === undefined) return {};
  const description = 'Seconds after which the same request may be sent again.';
  return { headers: { 'Retry-After': { description, schema: { type: 'integer' }, example } } } as const;
}
