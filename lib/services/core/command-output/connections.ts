import { parseCount, listOf, recordOf, sessionIdOf, wholeLines } from './text';

/** A client connection of one member, from `cons` or AdminServer's `connections`. */

export interface ConnectionFacts {
  /** `host:port` of the client, as the member sees it. */
  readonly address: string;
  /** Unsigned. Null while the connection has no session, as when it sends a four-letter word. */
  readonly sessionId: bigint | null;
  /** Requests the member has received and not answered. */
  readonly queued: number | null;
  readonly received: number | null;
  readonly sent: number | null;
  /** The last operation, in the server's four-letter form: `PING`, `GETD`, `CREA`. */
  readonly lastOp: string | null;
  /** The zxid of the last reply. For a write, this is its transaction. */
  readonly lastZxid: bigint | null;
  /** Epoch milliseconds, by the member's clock. */
  readonly connectedAt: number | null;
  readonly timeoutMs: number | null;
  /** The time of the last reply in milliseconds, on the member's monotonic clock. Only differences are meaningful. */
  readonly answeredMs: number | null;
  readonly latencyMs: { readonly last: number; readonly avg: number; readonly max: number } | null;
  readonly secure: boolean;
}

/** ClickHouse Keeper omits the `[ops]` after the address. */
export const connectionPattern = /^\s*\/?(\S+?)(?:\[([0-9a-f]+)\])?\((.*)\)\s*$/;

/** Parses lines such as ` /IP:PORT[ops](queued=0,recved=1,sid=0x…,…)`, and skips all others. */
export function parseCons(text: string, truncated = false): ConnectionFacts[] {
  return wholeLines(text, truncated).flatMap((line) => {
    const match = connectionPattern.exec(line);
    if (match === null) return [];
    const fields = new Map(
      (match[3] ?? '').split(',').map((field) => field.split('=', 2) as [string, string]),
    );
    return [factsOf(match[1] ?? '', (name) => fields.get(wordNames[name]), false)];
  });
}

/** Reads AdminServer's parsed reply, in which 64-bit integers are strings. */
export function connectionsFromJson(reply: unknown): ConnectionFacts[] {
  const fields = recordOf(reply);
  const read = (list: unknown, secure: boolean) =>
    listOf(list).map((item) => {
      const connection = recordOf(item);
      const address = String(connection['remote_socket_address'] ?? '').replace(/^\//, '');
      return factsOf(address, (name) => connection[jsonNames[name]], secure);
    });
  return [...read(fields['connections'], false), ...read(fields['secure_connections'], true)];
}

const wordNames = {
  session: 'sid',
  queued: 'queued',
  received: 'recved',
  sent: 'sent',
  lastOp: 'lop',
  lastZxid: 'lzxid',
  connectedAt: 'est',
  timeout: 'to',
  answered: 'lresp',
  lastLatency: 'llat',
  avgLatency: 'avglat',
  maxLatency: 'maxlat',
} as const;
type FieldName = keyof typeof wordNames;
const jsonNames: Readonly<Record<FieldName, string>> = {
  session: 'session_id',
  queued: 'outstanding_requests',
  received: 'packets_received',
  sent: 'packets_sent',
  lastOp: 'last_operation',
  lastZxid: 'last_zxid',
  connectedAt: 'established',
  timeout: 'session_timeout',
  answered: 'last_response_time',
  lastLatency: 'last_latency',
  avgLatency: 'avg_latency',
  maxLatency: 'max_latency',
};

function factsOf(address: string, field: (name: FieldName) => unknown, secure: boolean): ConnectionFacts {
  const count = (name: FieldName) => parseCount(field(name));
  const sessionId = sessionIdOf(field('session'));
  const last = count('lastLatency');
  const avg = count('avgLatency');
  const max = count('maxLatency');
  const operation = field('lastOp');
  return {
    address,
    sessionId: sessionId === 0n ? null : sessionId,
    queued: count('queued'),
    received: count('received'),
    sent: count('sent'),
    lastZxid: sessionIdOf(field('lastZxid')),
    lastOp: typeof operation === 'string' && operation !== 'NA' ? operation : null,
    connectedAt: count('connectedAt'),
    timeoutMs: count('timeout'),
    answeredMs: count('answered'),
    latencyMs: last === null || avg === null || max === null ? null : { last, avg, max },
    secure,
  };
}

/** Returns the host of `host:port`, without IPv6 brackets. */
export function hostOf(address: string): string {
  const colon = address.lastIndexOf(':');
  const host = colon < 0 ? address : address.slice(0, colon);
  return host.replace(/^\[(.*)\]$/, '$1');
}
