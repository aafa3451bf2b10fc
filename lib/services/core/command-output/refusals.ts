import type { FaultCode } from '@/lib/api/fault-code';
import { supportsWord, type FourLetterWord } from '@/lib/api/four-letter-words';

/** Distinguishes a real reply to a four-letter word from the two error texts that servers send instead. */
export type ReplyKind = 'answer' | 'refused' | 'notServing';

/** Only the start of a reply is searched, because `mntr` is long and read all the time. */
const refusalLengthMax = 200;

export function replyKind(text: string): ReplyKind {
  if (text.slice(0, refusalLengthMax).includes('is not executed because it is not in the whitelist'))
    return 'refused';
  if (/^This (ZooKeeper )?instance is not currently serving requests/.test(text)) return 'notServing';
  return 'answer';
}

/** The four-letter words that the console's pages use. */
const pageWords: readonly FourLetterWord[] = [
  'srvr',
  'mntr',
  'cons',
  'dump',
  'wchs',
  'wchp',
  'conf',
  'envi',
  'hash',
  'ruok',
];

/**
 * Returns the zoo.cfg line to recommend. It is the same on every page, so users need to add it only once. `words` are
 * additional words that a user ran by hand.
 */
export function whitelistLine(...words: readonly FourLetterWord[]): string {
  return `4lw.commands.whitelist=${[...new Set<string>([...pageWords, ...words])].join(', ')}`;
}

/** ClickHouse Keeper's default allow list. */
const keeperDefaults = [
  'conf',
  'cons',
  'crst',
  'envi',
  'ruok',
  'srst',
  'srvr',
  'stat',
  'wchs',
  'dirs',
  'mntr',
  'isro',
  'rcvr',
  'apiv',
  'csnp',
  'lgif',
  'rqld',
  'ydld',
];

/** ClickHouse Keeper refuses a word by closing the connection without an answer. */
export function keeperRefusal(
  member: string,
  words: readonly FourLetterWord[],
): { readonly faultCode: FaultCode; readonly enableWith: string | null } {
  const known = words.filter((word) => supportsWord(true, word));
  if (known.length === 0)
    return { faultCode: { code: 'keeperLacks', member, detail: words.join(', ') }, enableWith: null };
  const list = [...new Set([...keeperDefaults, ...known])].join(',');
  return {
    faultCode: { code: 'keeperRefuses', member, detail: known.join(', ') },
    enableWith: `<four_letter_word_allow_list>${list}</four_letter_word_allow_list>`,
  };
}
