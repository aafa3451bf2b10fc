import 'server-only';
import type { FaultCode } from '@/lib/api/fault-code';
import type { FourLetterWord } from '@/lib/api/four-letter-words';
import type { ReadingSource } from '@/lib/api/reading';
import { memberName, type Member } from '@/lib/base/connection-string';
import type { ClusterSettings } from '@/lib/config/settings';
import { WordError, type WordAnswer } from '../four-letter/send';
import { sendVerifiedWord } from '../four-letter/verified';
import { keeperRefusal, replyKind, whitelistLine } from '../command-output/refusals';
import { clusterDialer } from '../clusters/dialer';
import { isKeeper } from '../clusters/member-versions';
import { faultFields } from '../four-letter/fault-codes';
import { adminReply, adminTarget } from './sources/admin-server';
import { clusterProber } from './prober';

/** Runs an expensive query on one member. Tries four-letter words first, then AdminServer. */

/** Longer replies are truncated. Ten thousand connections take about 2 MiB. */
export const answerBytesMax = 8 * 1_048_576;
const timeoutMs = 10_000;
/** A shorter timeout for a member that the probes found down, because every viewer would wait for it. */
const downTimeoutMs = 2_000;

export interface MemberQuery<Answer> {
  /** Tried in order, until the member allows one. */
  readonly words: readonly {
    readonly word: FourLetterWord;
    readonly read: (text: string, truncated: boolean) => Answer;
  }[];
  readonly admin: { readonly command: string; readonly read: (reply: unknown) => Answer };
  /** The answer to use if the member closes the connection without data. */
  readonly silence?: Answer;
}

export interface MemberAnswer<Answer> {
  readonly source: ReadingSource;
  /** Null after a failure, which `source.fault` explains. */
  readonly answer: Answer | null;
}

function isSeenDown(cluster: ClusterSettings, member: Member): boolean {
  const row = clusterProber(cluster)
    .list()
    .find(({ name }) => name === memberName(member));
  return row?.reading?.up === false;
}

/** Never throws if the member cannot be queried, but reports that in `source.fault`. */
export async function queryMember<Answer>(
  cluster: ClusterSettings,
  member: Member,
  query: MemberQuery<Answer>,
): Promise<MemberAnswer<Answer>> {
  const startedAt = performance.now();
  const head = { member: memberName(member), bytes: 0, truncated: false, fault: null, enableWith: null };
  const result = (
    answer: Answer | null,
    rest: Partial<ReadingSource> & { asked: string },
  ): MemberAnswer<Answer> => ({
    source: { ...head, ...rest, tookMs: Math.round(performance.now() - startedAt) },
    answer,
  });
  let refusal: FaultCode | null = null;
  const allWords = query.words.map(({ word }) => word);
  const keeper = isKeeper(cluster.id, head.member) ? keeperRefusal(head.member, allWords) : null;
  const limits = {
    timeoutMs: isSeenDown(cluster, member) ? downTimeoutMs : timeoutMs,
    bytesMax: answerBytesMax,
    dialer: clusterDialer(cluster),
  };
  for (const { word, read } of query.words) {
    let reply: WordAnswer;
    try {
      reply = await sendVerifiedWord(member, word, limits);
    } catch (error) {
      if (!(error instanceof WordError)) throw error;
      if (error.kind === 'silent' && query.silence !== undefined)
        return result(query.silence, { asked: word });
      if (error.kind === 'silent' && keeper !== null) continue;
      refusal = error.faultCode;
      break;
    }
    const { text, bytes, truncated } = reply;
    const kind = replyKind(text);
    if (kind === 'answer') return result(read(text, truncated), { asked: word, bytes, truncated });
    if (kind === 'notServing')
      return result(null, { asked: word, ...faultFields({ code: 'notServingWord', member: head.member }) });
  }
  const { command, read } = query.admin;
  const target = adminTarget(cluster, member);
  const reply = await adminReply(target, command, limits);
  if (reply !== null) return result(read(reply.value), { asked: `/${command}`, bytes: reply.bytes });
  const asked = query.words[0]!.word;
  if (refusal !== null) return result(null, { asked, ...faultFields(refusal) });
  if (keeper !== null)
    return result(null, { asked, ...faultFields(keeper.faultCode), enableWith: keeper.enableWith });
  const fault = faultFields({ code: 'wordRefused', member: head.member, detail: asked });
  return result(null, { asked, ...fault, enableWith: whitelistLine() });
}
