import { formatSessionId } from '@/lib/protocol/session-id';

/** The log line for a frame whose length is invalid, with the phrase and the values of Apache's. */

export interface InvalidFrame {
  /** `address:port`. */
  readonly client: string;
  /** Null before the handshake. */
  readonly sessionId: bigint | null;
  readonly length: number;
  readonly lengthMax: number;
}

/** The first bytes of another protocol read as a length. Naming it also gives the line its own rate limit. */
function protocolHint({ sessionId, length }: InvalidFrame): string {
  if (sessionId !== null) return '';
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(length);
  if (/^(GET |POST|PUT |HEAD|OPTI|DELE|PATC|CONN|PRI )$/.test(bytes.toString('latin1')))
    return ' The client speaks HTTP, but this is the client port.';
  return bytes[0] === 0x16 && bytes[1] === 3 ? ' The client speaks TLS, but this port does not.' : '';
}

export function lengthErrorLine(frame: InvalidFrame, reason: string): string {
  const { client, sessionId, length, lengthMax } = frame;
  const session = sessionId === null ? '0x0' : formatSessionId(sessionId);
  return `Close of session ${session}: IOException: Len error. A message from /${client} with advertised length of ${length} is malformed or too large (jute.maxbuffer=${lengthMax}). A connection was closed: ${reason}.${protocolHint(frame)}`;
}
