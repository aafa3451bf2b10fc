import type { JobView } from '@/lib/api/jobs';
import type { Acl } from '@/lib/protocol/data';

/** Compares what clients may do before and after a job with its review. It uses none of the console's rules. */

const bits = { READ: 1, WRITE: 2, CREATE: 4, DELETE: 8, ADMIN: 16 } as const;

export interface AclPair {
  readonly path: string;
  /** For a copy, the ACL of its source. */
  readonly before: readonly Acl[];
  readonly after: readonly Acl[];
}

/** Null is a client without credentials. */
type Client = Pick<Acl, 'scheme' | 'id'> | null;

/** As a member checks it. */
const may = (client: Client, bit: number, acl: readonly Acl[]): boolean =>
  acl.some(
    ({ scheme, id, perms }) =>
      (perms & bit) !== 0 &&
      (scheme === 'world' || id === '0.0.0.0/0' || (scheme === client?.scheme && id === client.id)),
  );

const nameOf = (client: Client): string =>
  client === null ? 'world:anyone' : `${client.scheme}:${client.id.split(':')[0]}`;

/** Returns the differences between the statement and the truth, in both directions. */
export function judgeAccess({ access }: JobView, pairs: readonly AclPair[]): string[] {
  const counts = new Map<string, { real: number; needed: number; stated: number }>();
  const countsOf = (key: string) =>
    counts.get(key) ?? counts.set(key, { real: 0, needed: 0, stated: 0 }).get(key)!;
  const findings: string[] = [];
  for (const { path, before, after } of pairs) {
    const named = new Map([...before, ...after].map((entry) => [`${entry.scheme}:${entry.id}`, entry]));
    for (const [name, bit] of Object.entries(bits)) {
      const changeOf = (client: Client): number =>
        Number(may(client, bit, after)) - Number(may(client, bit, before));
      for (const client of [null, ...named.values()].filter(
        (one) => one?.scheme !== 'world' && changeOf(one) !== 0,
      )) {
        const found = countsOf(`${nameOf(client)} ${changeOf(client) > 0 ? 'gains' : 'loses'} ${name}`);
        found.real += 1;
        // The row for everyone covers a client that fares like everyone.
        if (client === null || changeOf(client) !== changeOf(null)) found.needed += 1;
      }
    }
    const couldChange = may(null, 31 - bits.READ, before);
    const gains = Object.values(bits).some((bit) => may(null, bit, after) && !may(null, bit, before));
    const isWarned = access?.opened?.paths.includes(path) === true;
    if (gains ? !couldChange && !isWarned : isWarned) findings.push(`the warning for ${path} is wrong`);
  }
  for (const { scheme, id, verb, permissions, count } of access?.rows ?? [])
    for (const name of verb === 'keeps' ? [] : permissions)
      countsOf(`${scheme}:${id} ${verb} ${name}`).stated += count;
  for (const [key, { real, needed, stated }] of counts)
    if (stated < needed || stated > real)
      findings.push(`${key} on ${real} znodes, but the review says ${stated}`);
  return findings;
}
