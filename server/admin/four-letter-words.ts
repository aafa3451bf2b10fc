import type { PortKind } from '@/server/net/client-port';
import { fourLetterWords, type FourLetterWord } from '@/server/config/four-letter-words';
import type { Pieces } from '@/server/net/send-pieces';
import type { Log } from '@/server/runtime/log';
import { fourLetterReplies } from './four-letter-replies';
import { inPieces } from './pieces';
import type { ServerView } from './server-view';

/**
 * A four-letter word is the first four bytes of a new connection. It gets a plain-text reply, and the connection
 * closes. It cannot be mistaken for a frame's length, because that length would be far above any jute.maxbuffer.
 */

const wordOfInt = new Map(fourLetterWords.map((word) => [Buffer.from(word, 'latin1').readInt32BE(0), word]));

/** Telnet sends this on Ctrl-C. Apache recognises it, and does not reply. */
const telnetInterrupt = 0xfff4fffd | 0;

/** Returns the word that a connection's first four bytes (read as a signed int) spell, or null. */
export function fourLetterWordOf(first: number): FourLetterWord | null {
  return wordOfInt.get(first) ?? null;
}

/** Such a connection is closed without a reply. */
export function isTelnetInterrupt(first: number): boolean {
  return first === telnetInterrupt;
}

/** The reply while there is no quorum. */
export const notServing = 'This ZooKeeper instance is not currently serving requests';

function isAllowed(word: string, view: ServerView): boolean {
  const { fourLetterWords: allowed } = view.config;
  if (word === 'isro' && view.config.readOnlyModeEnabled) return true;
  return word === 'srvr' || allowed === 'all' || allowed.has(word);
}

/** `stmk` reads the new mask from the eight bytes after the word. Without them it does nothing. */
function setTraceMask(view: ServerView, rest: Buffer): string {
  if (rest.length < 8) return '';
  view.setTraceMask(rest.readBigInt64BE(0));
  return String(view.traceMask);
}

/** Runs lazily, so that the request's own packet is counted before `srst` resets the counters. */
function* answerTo(word: FourLetterWord, view: ServerView, rest: Buffer, port: PortKind): Iterable<string> {
  if (!isAllowed(word, view)) return yield `${word} is not executed because it is not in the whitelist.\n`;
  if (!view.isServing()) {
    if (word === 'isro') return yield 'null';
    if (word === 'hash') return yield notServing;
    // A readiness probe prints this line, so it appears in the pod's events.
    const refusal = word === 'srvr' ? view.ensemble()?.refusal : null;
    if (refusal) return yield `${notServing}\n${refusal}\n`;
    if (!['ruok', 'gtmk', 'stmk', 'envi'].includes(word)) return yield `${notServing}\n`;
  }
  if (word === 'stmk') yield setTraceMask(view, rest);
  else yield* fourLetterReplies[word](view, port);
}

/** Returns the reply to `word`. `rest` is the data that followed the word in the same packet. `log` must be rate-limited. */
export function handleFourLetterWord(
  word: FourLetterWord,
  view: ServerView,
  rest: Buffer = Buffer.alloc(0),
  port: PortKind = 'plain',
  log?: Pick<Log, 'info'>,
): Generator<string, void, void> {
  // Not a warning: monitoring tools, including the console, try words to find out which are allowed.
  if (!isAllowed(word, view))
    log?.info(
      `The four-letter word ${word} was refused. To allow it, add it to 4lw.commands.whitelist and restart.`,
    );
  return inPieces(answerTo(word, view, rest, port));
}

/** Answers the first four bytes of a connection, or returns null if they are not a word. Counts the folders if needed. */
export function answerFirstBytes(
  view: ServerView,
  first: number,
  rest: Buffer,
  port: PortKind,
  log?: Pick<Log, 'info'>,
): Pieces | null {
  if (isTelnetInterrupt(first)) return [];
  const word = fourLetterWordOf(first);
  if (word === null) return null;
  const pieces = handleFourLetterWord(word, view, rest, port, log);
  if ((word !== 'conf' && word !== 'dirs') || !isAllowed(word, view)) return pieces;
  return (async function* () {
    await view.folderSizes.refresh();
    yield* pieces;
  })();
}
