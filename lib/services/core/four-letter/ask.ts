import 'server-only';
import type { Duplex } from 'node:stream';
import type { FourLetterWord } from '@/lib/api/words';
import { type Member, memberName } from '@/lib/base/connection-string';
import { type DialFault, isDialFault } from '@/lib/client/dial-fault';
import type { Dialer } from '@/lib/client/dialer';
import { foreignAnswer } from '@/lib/client/foreign';
import { countWord } from '../meter/meter';

/**
 * The one place that sends a four-letter word: one connection a word, with one deadline for dialling and answering together, so
 * that a hung member costs a known time and no more.
 */

export interface AskOptions {
  readonly dialer: Dialer;
  readonly timeoutMs: number;
  readonly bytesMax: number;
}

export interface WordAnswer {
  readonly text: string;
  readonly bytes: number;
  /** The answer was longer than `bytesMax` and was cut there. */
  readonly truncated: boolean;
}

/**
 * Why there is no answer. `silent`: the connection was accepted and closed, or reset, without a byte. `foreign`: what
 * answered is no ZooKeeper.
 */
export type AskFaultKind = 'unreachable' | 'timeout' | 'silent' | 'foreign';

export class AskFault extends Error {
  override readonly name = 'AskFault';

  constructor(
    readonly kind: AskFaultKind,
    message: string,
    options?: ErrorOptions,
    /** Whether something accepted the connection. */
    readonly accepted = false,
  ) {
    super(message, options);
  }

  /** Whether the next attempt may well succeed: a packet was lost or a name server or jump host was slow. A refusal is certain. */
  get passing(): boolean {
    const code = (this.cause as NodeJS.ErrnoException | undefined)?.code;
    return this.kind === 'timeout' || code === 'EAI_AGAIN' || code === 'silent';
  }
}

/** By the codes of Node; the rest is told with its code. */
const reasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'refuses connections',
  ENOTFOUND: 'has a host name that does not resolve',
  EAI_AGAIN: 'has a host name that no name server answers for',
  EHOSTUNREACH: 'has no route to it',
  ENETUNREACH: 'has no route to it',
};

/** What TLS reports where the other side does not speak it. */
export const isNoTls = (code: string): boolean => /^(EPROTO|ERR_SSL_(?!.*ALERT))/.test(code);
/** What TLS reports where the other side does not accept this one's certificate, or misses it. */
export const isOwnCertificate = (code: string): boolean => /ALERT_.*(CERTIFICATE|UNKNOWN_CA)/.test(code);

function unreachable(member: Member, error: NodeJS.ErrnoException): AskFault {
  const { code = '', message } = error;
  const { step = null, address = null } = isDialFault(error) ? error : {};
  const name = memberName(member);
  const options = { cause: error };
  if (step === 'hop') return new AskFault('unreachable', message, options);
  if (isNoTls(code))
    return new AskFault(
      'foreign',
      `${name} does not speak TLS: name its secureClientPort, or remove tls for this cluster.`,
      options,
    );
  const reason =
    reasons[code] ??
    (step === 'certificate'
      ? `has a certificate that the console does not trust (${code})`
      : isOwnCertificate(code)
        ? `does not accept the console’s certificate (${code})`
        : `cannot be reached (${code || message})`);
  // The address says more than the name only where it is another one.
  const at = address === null || address === member.host ? '' : ` (${address})`;
  return new AskFault('unreachable', `${name}${at} ${reason}.`, options);
}

/**
 * A member that looks for a leader accepts connections and closes them. So does one at its maxClientCnxns, and a port for TLS that
 * is asked in plain text.
 */
function silent(member: Member, cause?: NodeJS.ErrnoException): AskFault {
  const isTls = isDialFault(cause) && cause.step === 'tls';
  const message =
    `${memberName(member)} accepts connections and closes them without an answer: it may look for a leader, have ` +
    `reached maxClientCnxns, or ${isTls ? 'not speak' : 'expect'} TLS.`;
  return new AskFault('silent', message, { cause }, true);
}

function late(member: Member, accepted: boolean, timeoutMs: number, cause?: DialFault): AskFault {
  const within = `within ${timeoutMs} ms`;
  const what = accepted
    ? `accepted the connection but did not answer ${within}: it hangs, or speaks another protocol (TLS, HTTP)`
    : `did not accept a connection ${within}`;
  return new AskFault('timeout', `${memberName(member)} ${what}.`, { cause }, accepted);
}

/** Nobody resets a connection that nobody accepted; the reset may overtake the news that it was opened. */
const isCut = (code: string | undefined): boolean => code === 'ECONNRESET' || code === 'EPIPE';

async function open(member: Member, { dialer, timeoutMs }: AskOptions): Promise<Duplex> {
  try {
    return await dialer.connect(member, { withinMs: timeoutMs });
  } catch (error) {
    if (!isDialFault(error)) throw error;
    if (error.code === 'ETIMEDOUT') throw late(member, error.step === 'tls', timeoutMs, error);
    throw isCut(error.code) ? silent(member, error) : unreachable(member, error);
  }
}

/** Sends one word and reads the answer to its end. Throws `AskFault`. */
export async function askWord(
  member: Member,
  word: FourLetterWord,
  options: AskOptions,
): Promise<WordAnswer> {
  countWord();
  const startedAt = performance.now();
  const stream = await open(member, options);
  const leftMs = Math.max(1, options.timeoutMs - (performance.now() - startedAt));
  return new Promise((resolve, reject) => {
    // V8 frees a closed socket late, and with it what its listeners hold. So they let go of the answer.
    let waiting: { resolve: typeof resolve; reject: typeof reject } | null = { resolve, reject };
    let chunks: Buffer[] = [];
    let bytes = 0;
    const settle = (outcome: WordAnswer | AskFault) => {
      const asker = waiting;
      waiting = null;
      chunks = [];
      clearTimeout(deadline);
      stream.destroy();
      if (outcome instanceof AskFault) asker?.reject(outcome);
      else asker?.resolve(outcome);
    };
    const deadline = setTimeout(() => settle(late(member, true, options.timeoutMs)), leftMs);
    const answer = (truncated: boolean) => {
      const kept = Buffer.concat(chunks).subarray(0, options.bytesMax);
      const foreign = foreignAnswer(kept);
      if (foreign !== null) settle(new AskFault('foreign', `${memberName(member)} ${foreign}.`));
      else settle({ text: kept.toString('utf8'), bytes: kept.length, truncated });
    };
    const over = () => {
      if (waiting === null) return;
      if (bytes > 0) answer(false);
      else settle(silent(member));
    };
    stream.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > options.bytesMax) answer(true);
    });
    stream.once('error', (error: NodeJS.ErrnoException) => {
      // A server that answers and resets instead of closing has still answered.
      if (bytes > 0) return over();
      settle(isCut(error.code) ? silent(member, error) : unreachable(member, error));
    });
    // A connection that breaks off closes without an end.
    stream.once('end', over).once('close', over);
    if (stream.destroyed) over();
    else stream.write(word);
  });
}
