import 'server-only';
import type { Duplex } from 'node:stream';
import type { FaultCode } from '@/lib/api/fault-code';
import type { FourLetterWord } from '@/lib/api/four-letter-words';
import { type Member, memberName } from '@/lib/base/connection-string';
import { weakTlsReason } from '@/lib/base/weak-tls';
import { type DialFault, isDialFault } from '@/lib/client/dial-fault';
import type { Dialer } from '@/lib/client/dialer';
import { foreignAnswer } from '@/lib/client/foreign';
import { isHopError } from '@/lib/connect/tunnel/hop-error';
import { explanation } from '@/lib/i18n/localize';
import { Stopwatch } from '../meter/lateness';
import { countWord } from '../meter/meter';
import { faultCodeOf, faultMessage, kindsByErrorCode } from './fault-codes';

/**
 * All four-letter words are sent from here, each on its own connection. One deadline covers connecting and reading, so
 * a hung member causes only a bounded delay. Stalls of the console hardly count towards it.
 */

export interface SendWordOptions {
  readonly dialer: Dialer;
  readonly timeoutMs: number;
  readonly bytesMax: number;
}

export interface WordAnswer {
  readonly text: string;
  readonly bytes: number;
  readonly truncated: boolean;
  /** The time from sending the word to the first byte of the reply. */
  readonly firstByteMs?: number;
}

/** `silent`: accepted, then closed or reset without any data. `foreign`: the peer is not a ZooKeeper server. */
export type WordErrorKind = 'unreachable' | 'timeout' | 'silent' | 'foreign';

const exhaustionCodes: ReadonlySet<string | undefined> = new Set(['EMFILE', 'ENFILE', 'ENOBUFS', 'ENOMEM']);
/** Other timers on the way (of a jump host, of each address, of the member) may expire during a stall this long. */
const inconclusiveFromMs = 500;

export class WordError extends Error {
  override readonly name = 'WordError';
  /** The console was so late that it may have caused the failure itself. */
  isInconclusive = false;

  constructor(
    readonly kind: WordErrorKind,
    readonly faultCode: FaultCode,
    options?: ErrorOptions,
    readonly accepted = false,
  ) {
    super(faultMessage(faultCode), options);
  }

  /** Whether the console lacked file descriptors or memory for the connection. */
  get isExhaustion(): boolean {
    return exhaustionCodes.has((this.cause as NodeJS.ErrnoException | undefined)?.code);
  }

  /** Whether a retry may succeed: a packet was lost, or a name server or jump host was slow. A refusal is final. */
  get isTransient(): boolean {
    const code = (this.cause as NodeJS.ErrnoException | undefined)?.code;
    return this.kind === 'timeout' || code === 'EAI_AGAIN' || code === 'silent';
  }
}

export const isNoTls = (code: string): boolean => /^(EPROTO|ERR_SSL_(?!.*ALERT))/.test(code);
export const isClientCertificateError = (code: string): boolean =>
  /ALERT_.*(CERTIFICATE|UNKNOWN_CA)/.test(code);

function unreachable(member: Member, error: NodeJS.ErrnoException): WordError {
  const { code = '', message } = error;
  const { step = null, address = null } = isDialFault(error) ? error : {};
  const name = memberName(member);
  const options = { cause: error };
  if (isHopError(error))
    return new WordError('unreachable', { code: 'hop', text: explanation(error.explained) }, options);
  const weakness = weakTlsReason(message);
  if (weakness !== null)
    return new WordError('unreachable', { code: 'weakTls', member: name, detail: weakness }, options);
  if (isNoTls(code)) return new WordError('foreign', { code: 'noTls', member: name }, options);
  const kind =
    kindsByErrorCode[code] ??
    (step === 'certificate'
      ? 'certificate'
      : isClientCertificateError(code)
        ? 'ownCertificate'
        : 'unreachable');
  // Show the address only if it differs from the host name.
  const at = address === null || address === member.host ? '' : ` (${address})`;
  return new WordError('unreachable', { code: kind, member: name + at, detail: code || message }, options);
}

/**
 * A member accepts and closes connections while it looks for a leader, when it is at maxClientCnxns, or when its TLS
 * port receives plain text.
 */
function silent(member: Member, cause?: NodeJS.ErrnoException): WordError {
  const code = isDialFault(cause) && cause.step === 'tls' ? 'closesTls' : 'closesPlain';
  return new WordError('silent', { code, member: memberName(member) }, { cause }, true);
}

function timedOut(member: Member, accepted: boolean, timeoutMs: number, cause?: DialFault): WordError {
  const facts = { member: memberName(member), detail: String(timeoutMs) };
  return new WordError(
    'timeout',
    { code: accepted ? 'hangs' : 'notAccepted', ...facts },
    { cause },
    accepted,
  );
}

/** `what` is a result of `foreignAnswer`. */
function foreign(member: Member, what: string): WordError {
  const name = memberName(member);
  return new WordError('foreign', faultCodeOf(`${name} ${what}`) ?? { code: 'foreignBytes', member: name });
}

/** A reset implies that the connection was accepted, even if it arrives before the connect event. */
const isReset = (code: string | undefined): boolean => code === 'ECONNRESET' || code === 'EPIPE';

async function open(
  member: Member,
  { dialer, timeoutMs }: SendWordOptions,
  deadline: Stopwatch,
): Promise<Duplex> {
  const timer = (_ms: number, expire: () => void) => {
    deadline.onExpired = expire;
    return () => void (deadline.onExpired = null);
  };
  try {
    return await dialer.connect(member, { withinMs: timeoutMs, timer });
  } catch (error) {
    if (!isDialFault(error)) throw error;
    if (error.code === 'ETIMEDOUT') throw timedOut(member, error.step === 'tls', timeoutMs, error);
    throw isReset(error.code) ? silent(member, error) : unreachable(member, error);
  }
}

/** Sends one four-letter word and reads the whole reply. Throws `WordError`. */
export async function sendFourLetterWord(
  member: Member,
  word: FourLetterWord,
  options: SendWordOptions,
): Promise<WordAnswer> {
  countWord();
  const deadline = new Stopwatch(options.timeoutMs);
  try {
    return await exchange(await open(member, options, deadline), member, word, options, deadline);
  } catch (error) {
    if (error instanceof WordError) {
      const isLate = !deadline.isExpired && deadline.lateMs >= inconclusiveFromMs;
      error.isInconclusive = error.isExhaustion || (isLate && (error.isTransient || error.kind === 'silent'));
    }
    throw error;
  } finally {
    deadline.stop();
  }
}

function exchange(
  stream: Duplex,
  member: Member,
  word: FourLetterWord,
  options: SendWordOptions,
  deadline: Stopwatch,
): Promise<WordAnswer> {
  return new Promise((resolve, reject) => {
    // V8 collects a closed socket and its listeners late, so the listeners must release the reply.
    let waiting: { resolve: typeof resolve; reject: typeof reject } | null = { resolve, reject };
    let chunks: Buffer[] = [];
    let bytes = 0;
    const sentAt = performance.now();
    let firstByteMs = 0;
    const settle = (outcome: WordAnswer | WordError) => {
      const caller = waiting;
      waiting = null;
      chunks = [];
      stream.destroy();
      if (outcome instanceof WordError) caller?.reject(outcome);
      else caller?.resolve(outcome);
    };
    const expire = () => settle(timedOut(member, true, options.timeoutMs));
    deadline.onExpired = expire;
    const answer = (truncated: boolean) => {
      const kept = (chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks)).subarray(0, options.bytesMax);
      const other = foreignAnswer(kept);
      if (other !== null) settle(foreign(member, other));
      else settle({ text: kept.toString('utf8'), bytes: kept.length, truncated, firstByteMs });
    };
    const onEnd = () => {
      if (waiting === null) return;
      if (bytes > 0) answer(false);
      else settle(silent(member));
    };
    stream.on('data', (chunk: Buffer) => {
      if (bytes === 0) firstByteMs = performance.now() - sentAt;
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > options.bytesMax) answer(true);
    });
    stream.once('error', (error: NodeJS.ErrnoException) => {
      // A server that answers and resets instead of closing has still answered.
      if (bytes > 0) return onEnd();
      settle(isReset(error.code) ? silent(member, error) : unreachable(member, error));
    });
    // An aborted connection emits `close` without `end`.
    stream.once('end', onEnd).once('close', onEnd);
    if (stream.destroyed) onEnd();
    else if (deadline.isExpired) expire();
    else stream.write(word);
  });
}
