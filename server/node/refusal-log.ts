import { formatSessionId } from '@/lib/protocol/session-id';
import type { Refusal, RemoteClient } from '@/server/processors/meter';
import type { BurstLog } from '@/server/runtime/burst-log';
import type { LimitedLog } from '@/server/transport/limited-log';

/** Logs a refused client with the phrase and the values of Apache's line. */

/** A client chooses the name of its scheme, which must not read like another message. */
const printable = (scheme: string): string => scheme.slice(0, 40).replace(/[^\w.-]/g, '?');

const listOf = (names: Iterable<string>): string => `[${[...names].join(', ')}]`;

function sentenceOf(address: string, refusal: Refusal): string {
  switch (refusal.kind) {
    case 'throttled':
      return 'Close of session 0x0: ClientCnxnLimitException: Connection throttle rejected connection. A connection was closed: too many sessions are starting at once (connection_throttle_tokens).';
    case 'readOnly':
      return `Refusing session request for not-read-only client ${address}. A connection was closed: this server is read-only, and the client does not allow read-only mode.`;
    case 'expired':
      return `Invalid session ${formatSessionId(refusal.sessionId)} for client ${address}, probably expired`;
    case 'wrongPassword':
      return `Incorrect password from ${address} for session ${formatSessionId(refusal.sessionId)}`;
    case 'unknownScheme':
      return `No authentication provider for scheme: ${printable(refusal.scheme)} has ${[...refusal.known].join(' ')}`;
    case 'authFailed':
      return `Authentication failed for scheme: ${refusal.scheme}`;
    case 'loginRequired':
      return `Client authentication scheme(s) ${listOf(refusal.given)} does not match with any of the expected authentication scheme ${listOf(refusal.expected)}, closing session.`;
    case 'saslFailed':
      return `Client ${address} failed to SASL authenticate: SaslException. A client is not authenticated by SASL: ${refusal.fault}.`;
  }
}

export function logRefusal(
  { remoteAddress, io }: RemoteClient,
  refusal: Refusal,
  bursts: BurstLog,
  refusals: LimitedLog,
): void {
  const client = `${remoteAddress}:${io.remotePort ?? 0}`;
  const sentence = sentenceOf(`/${client}`, refusal);
  // An operator looks these up by session.
  if (refusal.kind === 'expired') bursts.info('Invalid session', sentence);
  else refusals.warnAs(refusal.kind === 'saslFailed' ? sentence : refusal.kind, sentence, { client });
}
