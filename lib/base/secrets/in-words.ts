import { noScope, within } from './names';
import { closingQuote, nextIndex, type Range, type Scan } from './scan';

/** Finds the secrets that are named inside a line: parameters of URLs, connection strings, JAAS entries and options. */

const assignments =
  /(?<![\p{L}\p{N}_.-])(?:([\p{L}\p{N}_.-]+)(\\{0,7}["']|\])?[ \t]*(=>|:=|[=:：])[ \t\u00a0]*|(--[\w.-]+)[ \t]+(?!-))/gu;

/** A quote or a tag that closes the text around the assignment. */
const outerEnd = String.raw`\\?["'](?=[\s,;)\]}>/]|$)|</|\]\]>|[\r\n]`;
const endAt = (source: string): RegExp => new RegExp(`${source}|${outerEnd}`, 'g');
const ends = {
  query: endAt(String.raw`&(?=[\w.;%-]{1,200}=|$)|[ \t]`),
  semicolons: endAt(';'),
  commas: endAt(String.raw`, ?[\w.-]{1,200}[=:]|[})\]](?=[\s,;:/@})\]"']|$)`),
  word: endAt(String.raw`[ \t]`),
  line: new RegExp(outerEnd, 'g'),
};
const lineEnd = /[\r\n]/g;
const closingBrace = /\}(?=;|$)|[\r\n]/g;
const nested = /^(?:[{[]\s*(?:["'\r\n]|$)|\{\s*[\w.-]+: )/;

/** What stands before a name decides what ends its value. */
function endAfter(before: string, separator: string, isSentence: boolean): RegExp {
  if (/(?:[?&]|&amp;)$/.test(before)) return ends.query;
  if (/[,{(] ?$/.test(before)) return ends.commas;
  if (isSentence) return ends.word;
  if (/; ?$/.test(before)) return ends.semicolons;
  return /^[:：]$/.test(separator) ? ends.line : ends.word;
}

function valueAt(text: string, from: number, end: RegExp): Range {
  const start = text.slice(from, from + 40);
  const quote = /^\\*["']/.exec(start)?.[0];
  if (quote !== undefined) {
    const inner = from + quote.length;
    const closing = new RegExp(`${quote.replaceAll('\\', '\\\\')}|[\\r\\n]`, 'g');
    const to = quote.length === 1 ? closingQuote(text, from, false) : nextIndex(text, closing, inner);
    return { from: inner, to: to < 0 ? nextIndex(text, lineEnd, inner) : to };
  }
  // ODBC's braces can enclose semicolons, and a variable's are a part of the value.
  const skipped = /^(?:(?:Bearer|Basic|Token) |\$\{[\w.-]+\})/.exec(start)?.[0].length ?? 0;
  const last =
    end === ends.semicolons && text[from] === '{' ? nextIndex(text, closingBrace, from) : from + skipped;
  return { from, to: nextIndex(text, end, last) };
}

export function findInWords(scan: Scan): void {
  const { text, isSentence } = scan;
  assignments.lastIndex = 0;
  for (let found = assignments.exec(text); found !== null; found = assignments.exec(text)) {
    const { 0: whole, 1: key, 2: quote, 3: separator = '', 4: option, index } = found;
    const scope = within(noScope, key ?? option!);
    const from = assignments.lastIndex;
    if (scope.secrecy === 'none' || nested.test(text.slice(from, from + 200))) continue;
    const before = text.slice(Math.max(0, index - 5), index);
    // A path, a host with its port, or a service with its version.
    const isAddress =
      /[/@]$/.test(before) || (whole.endsWith(':') && /^\d+\.\d/.test(text.slice(from, from + 9)));
    if (separator === ':' && quote === undefined && isAddress) continue;
    const end = quote === undefined ? endAfter(before, separator, isSentence) : ends.commas;
    const range = valueAt(text, from, end);
    scan.judge(scope, range);
    assignments.lastIndex = range.to;
  }
}
