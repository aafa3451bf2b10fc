import 'server-only';
import type { FourLetterWord } from '@/lib/api/four-letter-words';
import { type Member, memberName } from '@/lib/base/connection-string';
import { sendFourLetterWord, type SendWordOptions, type WordAnswer, WordError } from './send';

/** Replies that users see must come from ZooKeeper. Otherwise a cluster's address could be used to read other services. */

const anyWordReply =
  /^(?:\s*$|\w{4} is not executed because it is not in the whitelist|This (?:ZooKeeper )?instance is not currently serving requests)/;
const versionLine = /^(?:READ-ONLY mode.*\n)?(?:Zookeeper|ClickHouse Keeper) version: /;

/** How the replies to the frequent words begin. Any other reply costs one more word. */
const beginnings: Readonly<Partial<Record<FourLetterWord, RegExp>>> = {
  srvr: versionLine,
  stat: versionLine,
  mntr: /^zk_\w+\t/,
  conf: /^clientPort=/,
  envi: /^Environment:\s+(?:zookeeper|clickhouse)\./,
  ruok: /^imok\s*$/,
  isro: /^r[ow]\s*$/,
  cons: /^ \S+\((?:queued|recved)=/,
  dump: /^(?:SessionTracker|Sessions) dump/,
  wchs: /^\d+ connections watching/,
  wchc: /^0x[0-9a-f]+\n\t\//,
  hash: /^[0-9a-f]+: -?\d+\n/,
  wchp: /^\/.*\n\t0x[0-9a-f]+\n/,
};

const isKnownReply = (word: FourLetterWord, text: string): boolean =>
  anyWordReply.test(text) || beginnings[word]?.test(text) === true;

export function notZooKeeperError(member: Member, word: string): WordError {
  return new WordError('foreign', { code: 'foreignText', member: memberName(member), detail: word });
}

/** Like `sendFourLetterWord`, but throws unless the reply, or the peer's reply to srvr, is ZooKeeper's. */
export async function sendVerifiedWord(
  member: Member,
  word: FourLetterWord,
  options: SendWordOptions,
): Promise<WordAnswer> {
  const answer = await sendFourLetterWord(member, word, options);
  if (isKnownReply(word, answer.text)) return answer;
  if (word !== 'srvr') {
    const { text } = await sendFourLetterWord(member, 'srvr', options);
    if (text.trim() !== '' && isKnownReply('srvr', text)) return answer;
  }
  throw notZooKeeperError(member, word);
}
