import 'server-only';
import { type CommandRequest, type CommandResponse } from '@/lib/api/commands';
import { costOf, type FourLetterWord, isKeeperWord } from '@/lib/api/four-letter-words';
import { ApiError } from '@/lib/api/errors';
import type { Member } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { findMember } from '@/lib/services/core/clusters/find';
import { isKeeper, memberVersion, releaseNeededFor } from '@/lib/services/core/clusters/member-versions';
import { WordError, type WordAnswer } from '@/lib/services/core/four-letter/send';
import { sendVerifiedWord } from '@/lib/services/core/four-letter/verified';
import { keeperRefusal, replyKind, whitelistLine } from '@/lib/services/core/command-output/refusals';
import { tableOf } from '@/lib/services/core/command-output/tables';
import { currentPermissions, requireAllowed } from '@/lib/services/core/access/decide';
import { faultMessage } from '@/lib/services/core/four-letter/fault-codes';

/** Runs a four-letter word on a configured member, on request. Words that change the member are journaled. */

export const expensiveEveryMs = 10_000;
const commandTimeoutMs = 10_000;
const replyBytesMax = 1_048_576;
/** Each word uses its own connection, and by default members allow 60 per address. */
const wordsMax = 10;

/** Allows one expensive word per cluster every `everyMs`, across all browsers. */
export class RateLimit {
  private readonly lastAt = new Map<string, number>();

  constructor(private readonly everyMs: number) {}

  /** Takes the slot and returns 0, or returns the milliseconds until the next slot. */
  reserve(key: string, now: number): number {
    const wait = this.everyMs - Math.abs(now - (this.lastAt.get(key) ?? -Infinity));
    if (wait > 0) return wait;
    this.lastAt.set(key, now);
    return 0;
  }
}

const expensiveWordLimit = singleton('expensiveWords', () => new RateLimit(expensiveEveryMs));

function enforceRateLimit(cluster: ClusterSettings, word: FourLetterWord): void {
  if (costOf(word) !== 'expensive') return;
  const limit = expensiveWordLimit();
  const waitMs = limit.reserve(cluster.id, clock.now());
  if (waitMs === 0) return;
  throw new ApiError(
    'TOO_MANY',
    `${word} is expensive on a member with many sessions and watches, so only one such word may run per cluster every ` +
      `${expensiveEveryMs / 1000} s. The next may run in ${Math.ceil(waitMs / 1000)} s.`,
    { retryAfterMs: waitMs },
  );
}

const pendingWords = perCluster('wordsUnderWay', () => ({ count: 0 }));

/** Runs `work` if fewer than `wordsMax` words are pending on the cluster, across all browsers. */
async function bounded<T>(cluster: ClusterSettings, work: () => Promise<T>): Promise<T> {
  const words = pendingWords(cluster);
  if (words.count >= wordsMax) {
    throw new ApiError(
      'TOO_MANY',
      `${wordsMax} words are already running on this cluster; wait for one to finish.`,
    );
  }
  words.count += 1;
  try {
    return await work();
  } finally {
    words.count -= 1;
  }
}

function failure(error: unknown): unknown {
  if (!(error instanceof WordError)) return error;
  const code = error.kind === 'timeout' ? 'TIMEOUT' : 'MEMBER_UNREACHABLE';
  return new ApiError(code, error.message, { faultCode: error.faultCode }, { cause: error });
}

function refused({ faultCode, enableWith }: ReturnType<typeof keeperRefusal>): ApiError {
  return new ApiError('WORD_REFUSED', faultMessage(faultCode), { enableWith, faultCode });
}

const emptyAnswer: WordAnswer = { text: '', bytes: 0, truncated: false };

export async function runCommand(
  cluster: ClusterSettings,
  request: CommandRequest,
): Promise<CommandResponse> {
  const { word } = request;
  const member = findMember(cluster, request.member);
  if (word === 'stmk')
    throw new ApiError('UNSUPPORTED', 'stmk needs a trace mask, which the console does not send.');
  if (isKeeperWord(word) && !isKeeper(cluster.id, request.member))
    throw new ApiError(
      'UNSUPPORTED',
      `${word} works only on ClickHouse Keeper, and ${request.member} does not run it.`,
    );
  if (costOf(word) !== 'mutating') return ask(cluster, member, request);
  requireAllowed(cluster, 'change');
  const change = { kind: 'command', path: `${word} ${request.member}`, before: null } as const;
  return withJournalEntry(
    cluster,
    change,
    () => ask(cluster, member, request),
    () => ({}),
  );
}

/** Removes per-namespace metrics unless the caller may read everything, because they name top-level znodes. */
function redactOutput(cluster: ClusterSettings, text: string): string {
  return currentPermissions(cluster.id).hasAll('read') ? text : text.replace(/^.*_per_namespace.*\n?/gm, '');
}

async function ask(
  cluster: ClusterSettings,
  member: Member,
  request: CommandRequest,
): Promise<CommandResponse> {
  const { word } = request;
  enforceRateLimit(cluster, word);
  const at = clock.now();
  const startedAt = performance.now();
  const options = { dialer: clusterDialer(cluster), timeoutMs: commandTimeoutMs, bytesMax: replyBytesMax };
  const asked = bounded(cluster, () => sendVerifiedWord(member, word, options));
  const answer: WordAnswer = await asked.catch((error: unknown) => {
    const isSilent = error instanceof WordError && error.kind === 'silent';
    if (isSilent && isKeeper(cluster.id, request.member))
      throw refused(keeperRefusal(request.member, [word]));
    // A server closes the connection if it does not know the word.
    const version = memberVersion(cluster.id, request.member);
    const needed = isSilent ? releaseNeededFor(word, version) : null;
    if (needed !== null)
      throw new ApiError(
        'UNSUPPORTED',
        `${word} needs ZooKeeper ${needed} or later, and ${request.member} runs ${version}.`,
      );
    // A server that has logged no digest yet answers `hash` with nothing.
    if (word === 'hash' && isSilent) return emptyAnswer;
    throw failure(error);
  });
  const text = redactOutput(cluster, answer.text);
  if (replyKind(text) === 'refused') {
    const enableWith = whitelistLine(word);
    const message = `${request.member} does not allow ${word}. To allow it, add this line to its zoo.cfg: ${enableWith}`;
    throw new ApiError('WORD_REFUSED', message, { enableWith });
  }
  return {
    member: request.member,
    word,
    at,
    tookMs: Math.round(performance.now() - startedAt),
    raw: text,
    rawBytes: text === answer.text ? answer.bytes : Buffer.byteLength(text),
    truncated: answer.truncated,
    table: replyKind(text) === 'answer' ? tableOf(word, text) : null,
  };
}
