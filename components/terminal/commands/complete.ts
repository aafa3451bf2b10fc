import type { ClusterApi } from '@/lib/queries/api';
import { offeredWords } from '@/lib/api/four-letter-words';
import { joinPath } from '@/lib/protocol/path';
import { quoted } from '@/lib/shell/lines';
import { wordsIn } from '@/lib/shell/words';
import { usages } from './help';

/** The result of tab completion for the text before the cursor. */

export interface Completion {
  readonly text: string;
  /** Empty unless there are several candidates. */
  readonly choices: readonly string[];
}

const namesReadMax = 5_000;

/** The last word may lack its closing quote, or continue after it: `'/a b'/c`. */
function lastWord(text: string): { readonly word: string; readonly from: number } {
  let last = { word: '', from: 0, to: 0 };
  try {
    for (const word of wordsIn(text)) last = word;
    return last.to === text.length ? last : { word: '', from: text.length };
  } catch {
    const rest = text.slice(last.to).trimStart();
    return { word: rest.replaceAll(rest[0]!, ''), from: text.length - rest.length };
  }
}

function commonPrefix([first = '', ...others]: readonly string[]): string {
  let start = '';
  for (const character of first) {
    if (!others.every((other) => other.startsWith(start + character))) break;
    start += character;
  }
  return start;
}

async function pathsFor(send: ClusterApi, word: string): Promise<Completion> {
  const slash = word.lastIndexOf('/');
  const path = word.slice(0, slash) || '/';
  const filter = word.slice(slash + 1);
  const { names, matching } = await send('GET clusters/[cluster]/children', {
    query: { path, filter, limit: namesReadMax },
  });
  const choices = names.filter((name) => name.startsWith(filter));
  // Names beyond the limit were not read, and may have a different prefix.
  if (choices.length === 0 || matching > names.length) return { text: word, choices };
  if (choices.length > 1 || choices[0] !== filter)
    return { text: joinPath(path, commonPrefix(choices)), choices };
  const below = await pathsFor(send, `${word}/`);
  return below.choices.length === 0 ? { text: word, choices } : below;
}

export async function complete(
  send: ClusterApi,
  members: readonly string[],
  text: string,
): Promise<Completion> {
  const { word, from } = lastWord(text);
  const before = text.slice(0, from);
  const command = before.slice(before.lastIndexOf('\n') + 1).trim();
  const completeFrom = (all: readonly string[]): Completion => {
    const choices = [...new Set(all)].filter((name) => name.startsWith(word)).sort();
    if (choices.length === 1) return { text: `${before}${choices[0]} `, choices: [] };
    return { text: choices.length === 0 ? text : before + commonPrefix(choices), choices };
  };
  if (command === '' || command === 'help') return completeFrom([...usages.keys(), ...offeredWords]);
  if (command !== 'stat' && offeredWords.some((one) => one === command)) return completeFrom(members);
  const isPath = word.startsWith('/') || (word === '' && !command.includes('/'));
  const found = isPath ? await pathsFor(send, word || '/').catch(() => null) : null;
  if (found === null) return { text, choices: [] };
  if (found.choices.length < 2) return { text: before + quoted(found.text), choices: [] };
  // The quote stays open for the rest of the name.
  return { ...found, text: before + quoted(found.text).replace(/^(["'][^]*).$/, '$1') };
}
