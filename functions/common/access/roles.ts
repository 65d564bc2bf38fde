/**
 * Who may do what, of those who have signed in at the web console. Whoever signs requests with AWS credentials is not asked for a role: policies say
 * what they may call. Pure.
 */

/** From the least to the most: each may do what those before it may. */
export const ROLES = ['viewer', 'operator', 'owner'] as const;
export type Role = (typeof ROLES)[number];

/** `claim`: of a token, one role or a list, among whatever else it names. */
export function rolesIn(claim: unknown): Role[] {
  const given = [claim].flat();
  return ROLES.filter((role) => given.includes(role));
}

/** The least role for each verb, as in the policies of SECURITY.md. What shapes a cluster, takes its data back or deletes it is its owner's. */
export const NEEDED = {
  look: 'viewer',
  archive: 'operator',
  idle: 'operator',
  pause: 'operator',
  recover: 'operator',
  resume: 'operator',
  sleep: 'operator',
  verify: 'operator',
  wake: 'operator',
  clone: 'owner',
  configure: 'owner',
  create: 'owner',
  delete: 'owner',
  migrate: 'owner',
  restore: 'owner',
  scale: 'owner',
  undelete: 'owner',
  upgrade: 'owner',
} as const satisfies Readonly<Record<string, Role>>;
export type Verb = keyof typeof NEEDED;

const isVerb = (text: string): text is Verb => Object.hasOwn(NEEDED, text);

/** The last part of a path, where it names what is made. */
const MADE = new Map<string, Verb>([
  ['clusters', 'create'],
  ['archives', 'archive'],
]);

export interface Asked {
  readonly method: string;
  /** It ends with what is done: `/clusters/{name}/actions/sleep`. */
  readonly path: string;
}

/** Undefined for what is new here: then nobody may. */
export function verbOf({ method, path }: Asked): Verb | undefined {
  if (method === 'GET') return 'look';
  const last = path.slice(path.lastIndexOf('/') + 1);
  const verb = MADE.get(last) ?? last;
  return isVerb(verb) ? verb : undefined;
}

/** Why somebody with these roles may not do it; undefined where they may. */
export function refusalOfVerb(roles: readonly Role[], verb: Verb | undefined): string | undefined {
  const role = ROLES.findLast((each) => roles.includes(each));
  if (role === undefined) return `You have signed in, and have none of the roles ${ROLES.join(', ')} here.`;
  if (verb === undefined) return 'That cannot be done by way of the web console.';
  const needed = NEEDED[verb];
  return ROLES.indexOf(role) >= ROLES.indexOf(needed)
    ? undefined
    : `That takes the role ${needed}, and yours is ${role}.`;
}

export const refusalOf = (roles: readonly Role[], asked: Asked) => refusalOfVerb(roles, verbOf(asked));
