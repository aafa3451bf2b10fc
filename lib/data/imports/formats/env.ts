import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { linesOf } from '../decode';
import { importError, type ParsedImport } from '../imported';
import { SettingNodes } from './setting-nodes';

/**
 * Parses a `.env` file as Docker Compose and shells do: quotes are not part of a value, and may span several lines.
 * References such as `${HOST}` are not expanded, because this machine's variables do not apply to another. Docker
 * Compose also accepts `NAME: value`, and systemd treats lines that begin with `;` as comments.
 */

const assignment = /^\s*(?:export\s+)?([\w.-]+)\s*[=:]/;
const nameAlone = /^\s*(?:export\s+)?([\w.-]+)\s*$/;
/** A shell reads this as two variables, other programs as one. */
const severalExported = /^\s*export\s+\w+=[^\s"'#]*\s+\w+=/;
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/** In double quotes, a backslash escapes `n`, `r`, `t`, `"`, `\`, `$` and a backtick. Other backslashes are kept. */
function unescape(text: string): string {
  return text.replace(/\\([nrt"\\$`])/g, (_all, letter: string) => escapes[letter] ?? letter);
}

/** Returns the index of the quote that closes the one at `start`, or -1. */
function closingOf(text: string, start: number): number {
  const quote = text.charAt(start);
  for (let at = start + 1; at < text.length; at += 1) {
    if (text.charAt(at) === quote) return at;
    if (quote === '"' && text.charAt(at) === '\\') at += 1;
  }
  return -1;
}

function quotedValue(text: string, start: number, line: number): { value: string; end: number } {
  const closing = closingOf(text, start);
  if (closing < 0) throw importError('a quote is not closed', line);
  const value = text.slice(start + 1, closing);
  const end = endOfLine(text, closing);
  if (!/^\s*(#|$)/.test(text.slice(closing + 1, end)))
    throw importError(
      'there is unexpected text after the closing quote',
      line + value.split('\n').length - 1,
    );
  return { value: text.charAt(start) === '"' ? unescape(value) : value, end };
}

/** `rawText` starts directly after the separator. A comment needs a space before it, so `#ff0000` is a value. */
function plainValue(rawText: string, line: number): string {
  const value = rawText.replace(/\s#.*$/, '').trim();
  if (!value.endsWith('\\')) return value;
  throw importError('it ends with a backslash; put a value of several lines in quotes', line);
}

function keyOf(rawText: string, line: number): { key: string; from: number } {
  const [start, key] = assignment.exec(rawText) ?? [];
  if (severalExported.test(rawText))
    throw importError('it sets several variables; give each its own line', line);
  if (start !== undefined && key !== undefined) return { key, from: start.length };
  const name = nameAlone.exec(rawText)?.[1];
  throw importError(
    name === undefined
      ? 'it is not of the form NAME=value'
      : `${name.slice(0, 200)} has no value; write ${name.slice(0, 200)}= for an empty one`,
    line,
  );
}

function endOfLine(text: string, at: number): number {
  const end = text.indexOf('\n', at);
  return end < 0 ? text.length : end;
}

export async function parseEnv(source: string): Promise<ParsedImport> {
  const text = linesOf(source).join('\n');
  const nodes = new SettingNodes();
  const slice = new TimeSlice();
  let line = 1;
  for (let at = 0; at < text.length;) {
    await slice.yieldIfDue();
    let end = endOfLine(text, at);
    const rawText = text.slice(at, end);
    if (!/^\s*([#;]|$)/.test(rawText)) {
      const { key, from } = keyOf(rawText, line);
      const rest = rawText.slice(from);
      const quote = at + from + rest.search(/\S|$/);
      const quoted = /^\s*["']/.test(rest) ? quotedValue(text, quote, line) : null;
      nodes.add(`/${key}`, { key, value: quoted?.value ?? plainValue(rest, line), line });
      end = quoted?.end ?? end;
    }
    line += text.slice(at, end).split('\n').length;
    at = end + 1;
  }
  const all = nodes.all();
  if (all.length === 0) throw importError('it has no settings');
  return { format: 'env', nodes: all, deletes: [], unread: [] };
}
