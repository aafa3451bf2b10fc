import type { SessionRow } from '@/lib/api/sessions';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';

/**
 * Filters sessions by a text. A complete ID, in hex (`0x…`) or in decimal as other programs log it, matches only that
 * session. Any other text is searched in IDs, client names and addresses, and members.
 */
export function matchingSessions(
  rows: readonly SessionRow[],
  text: string,
  namesOf: (session: string) => string = () => '',
  memberNameOf: (address: string) => string = () => '',
): readonly SessionRow[] {
  const wanted = text.trim().toLowerCase();
  if (wanted === '') return rows;
  const parsed = parseSessionId(wanted);
  const id = parsed === null ? null : formatSessionId(parsed);
  const exact = id === null ? [] : rows.filter((row) => row.id === id);
  if (exact.length > 0) return exact;
  return rows.filter(
    ({ id, address, member }) =>
      id.includes(wanted) ||
      address?.toLowerCase().includes(wanted) ||
      (member !== null && `${member} ${memberNameOf(member)}`.toLowerCase().includes(wanted)) ||
      namesOf(id).toLowerCase().includes(wanted),
  );
}

export interface HostRow {
  /** Null for the sessions without a known connection. */
  readonly host: string | null;
  readonly sessions: number;
  /** The number of members that the host's sessions are connected to. */
  readonly members: number;
  readonly queued: number | null;
  readonly received: number | null;
  readonly sent: number | null;
  readonly maxLatencyMs: number | null;
  readonly ephemerals: number | null;
  readonly watches: number | null;
}

/** Groups sessions by client host. Counts are summed, and the latency is the maximum. */
export function byHost(rows: readonly SessionRow[]): HostRow[] {
  const hosts = new Map<string | null, { row: HostRow; members: Set<string> }>();
  for (const session of rows) {
    const entry = hosts.get(session.host);
    const members = entry?.members ?? new Set<string>();
    if (session.member !== null) members.add(session.member);
    const before = entry?.row;
    hosts.set(session.host, {
      members,
      row: {
        host: session.host,
        sessions: (before?.sessions ?? 0) + 1,
        members: members.size,
        queued: sum(before?.queued ?? null, session.queued),
        received: sum(before?.received ?? null, session.received),
        sent: sum(before?.sent ?? null, session.sent),
        maxLatencyMs: larger(before?.maxLatencyMs ?? null, session.maxLatencyMs),
        ephemerals: sum(before?.ephemerals ?? null, session.ephemerals),
        // A sum without one session's watches would look exact.
        watches:
          before?.watches === null || session.watches === null
            ? null
            : (before?.watches ?? 0) + session.watches,
      },
    });
  }
  return [...hosts.values()].map(({ row }) => row);
}

function sum(left: number | null, right: number | null): number | null {
  return left === null && right === null ? null : (left ?? 0) + (right ?? 0);
}

function larger(left: number | null, right: number | null): number | null {
  return left === null ? right : right === null ? left : Math.max(left, right);
}
