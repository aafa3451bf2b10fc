import 'server-only';
import { type Member, memberName } from '@/lib/base/connection-string';
import type { Dialer } from '@/lib/client/dialer';
import { replyKind } from '@/lib/services/core/command-output/refusals';
import { sendFourLetterWord, type WordAnswer, WordError } from '@/lib/services/core/four-letter/send';
import { notZooKeeperError } from '@/lib/services/core/four-letter/verified';

/** Sends one of the two words of a probe, and classifies the reply. */

export type ProbeWord = 'mntr' | 'srvr';

export type WordReply = Pick<WordAnswer, 'text' | 'firstByteMs'> & {
  readonly kind: 'answer' | 'refused' | 'notServing';
};
export type WordResult = WordReply | WordError;

const bytesMax = 262_144;

/** Patterns that every genuine reply matches, from ZooKeeper 3.4 to 3.9 and ClickHouse Keeper. */
const replyPatterns = { mntr: /^zk_\w+\t/m, srvr: /^(Zookeeper|ClickHouse Keeper) version: /m } as const;

/** Never throws. */
export async function askWord(
  member: Member,
  dialer: Dialer,
  word: ProbeWord,
  timeoutMs: number,
): Promise<WordResult> {
  try {
    const { text, firstByteMs } = await sendFourLetterWord(member, word, { dialer, timeoutMs, bytesMax });
    const kind = replyKind(text);
    if (kind === 'answer' && !replyPatterns[word].test(text)) return notZooKeeperError(member, word);
    return { kind, text, firstByteMs };
  } catch (error) {
    if (error instanceof WordError) return error;
    const facts = { member: memberName(member), detail: (error as Error).message };
    return new WordError('unreachable', { code: 'notDialled', ...facts }, { cause: error });
  }
}

export const isAnswer = (result: WordResult): result is WordReply & { kind: 'answer' } =>
  !(result instanceof WordError) && result.kind === 'answer';

export const isNotServing = (result: WordResult): boolean =>
  !(result instanceof WordError) && result.kind === 'notServing';

export const isRefusal = (result: WordResult): boolean =>
  !(result instanceof WordError) && result.kind === 'refused';
