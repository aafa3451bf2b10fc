import type { BalanceView } from '@/lib/api/members';

/** Computes how evenly clients are spread over the members, and which hosts are near maxClientCnxns. */

export interface Connected {
  readonly member: string;
  /** Without the console's. */
  readonly connections: number | null;
  readonly perHostMax: number | null;
}

/** A client's connection from the last session reading. */
export interface ClientAt {
  readonly host: string;
  readonly member: string;
}

const hostsShown = 20;

function hostRows(clients: readonly ClientAt[], limits: ReadonlyMap<string, number | null>) {
  const counts = new Map<string, { host: string; member: string; connections: number; max: number | null }>();
  for (const { host, member } of clients) {
    const key = `${host} ${member}`;
    const row = counts.getOrInsert(key, { host, member, connections: 0, max: limits.get(member) ?? null });
    row.connections += 1;
  }
  const share = ({ connections, max }: { connections: number; max: number | null }) =>
    max === null || max === 0 ? 0 : connections / max;
  return [...counts.values()]
    .sort((left, right) => share(right) - share(left) || right.connections - left.connections)
    .slice(0, hostsShown);
}

export function balanceView(
  members: readonly Connected[],
  read: { readonly at: number; readonly clients: readonly ClientAt[] } | null,
): BalanceView {
  const reported = members.flatMap(({ connections }) => connections ?? []);
  const total = reported.reduce((sum, count) => sum + count, 0);
  const limits = new Map(members.map(({ member, perHostMax }) => [member, perHostMax]));
  return {
    members: members.map((member) => ({
      ...member,
      share: member.connections === null || total === 0 ? null : member.connections / total,
    })),
    total,
    skew: reported.length < 2 || total === 0 ? null : (Math.max(...reported) * reported.length) / total,
    hosts: read === null ? null : { at: read.at, rows: hostRows(read.clients, limits) },
  };
}
