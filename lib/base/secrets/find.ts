import { findByForm } from './by-form';
import { findInBrackets } from './in-brackets';
import { findInLines } from './in-lines';
import { findInWords } from './in-words';
import { findInXml } from './in-xml';
import { isSecret, noScope, scopeOfPath, type Scope } from './names';
import { trimmed, type Scan, type SecretSpan } from './scan';
import { unescape } from './unescape';

/**
 * The one decision about what is a secret in a text that leaves the console. The readers of all syntaxes see each
 * text, and whatever one of them finds is a secret. So a text need not be valid, and its format need not be known. Pure.
 */

/** An embedded text counts as a secret once it is this deep, or the whole has been read this many times. */
const depthMax = 6;
const readingsMax = 4;
/** Short texts may be read more often. */
const spareChars = 20_000;
/** Every syntax needs one of these. */
const structured = /[\s=:：<%[]|eyJ|\/services\/|\/hook\//;
const variable = /^\$\{[\w.-]+\}$/;

function isJson(text: string): boolean {
  if (!/^\s*[{["]/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Of spans that start together, the longest and then the first one gives the name. */
function merged(spans: SecretSpan[]): SecretSpan[] {
  const result: SecretSpan[] = [];
  for (const span of spans.sort((one, other) => one.from - other.from || other.to - one.to)) {
    const last = result.at(-1);
    if (last === undefined || span.from > last.to) result.push(span);
    else if (span.to > last.to) result[result.length - 1] = { ...last, to: span.to };
  }
  return result;
}

/** Distinguishes the passwords of two URLs. Both lists are in their order. */
function namedByEntries(spans: readonly SecretSpan[], entries: readonly SecretSpan[]): SecretSpan[] {
  let at = 0;
  return spans.map((span) => {
    while (at < entries.length && entries[at]!.to <= span.from) at += 1;
    const entry = entries[at];
    return entry === undefined || entry.from > span.from || entry.name === span.name
      ? span
      : { ...span, name: `${entry.name}.${span.name}` };
  });
}

interface Reading {
  readonly isSentence: boolean;
  charsLeft: number;
}

const readingOf = ({ length }: string, isSentence: boolean): Reading => ({
  isSentence,
  charsLeft: readingsMax * length + spareChars,
});

function spansIn(text: string, scope: Scope, reading: Reading, depth: number): SecretSpan[] {
  if (!structured.test(text)) return [];
  const { isSentence } = reading;
  reading.charsLeft -= text.length;
  if (depth > depthMax || reading.charsLeft < 0) return [{ from: 0, to: text.length, name: scope.name }];
  const spans: SecretSpan[] = [];
  const isWholeJson = isJson(text);
  const scan: Scan = {
    text,
    scope,
    isSentence,
    judge(own, { from, to }) {
      if (!isSecret(own, text.slice(from, to))) return false;
      spans.push({ from, to, name: own.name, isBare: isWholeJson && text[from - 1] !== '"' });
      return true;
    },
    add(name, { from, to }) {
      if (from < to && !variable.test(text.slice(from, to))) spans.push({ from, to, name });
    },
    descend(own, { from, to }, escaping) {
      const inner = unescape(text.slice(from, to), escaping);
      for (const span of spansIn(inner.text, { ...noScope, lastWord: own.lastWord }, reading, depth + 1))
        spans.push({
          from: from + inner.sourceIndex(span.from),
          to: from + inner.sourceIndex(span.to),
          name: own.name === '' ? span.name : `${own.name}.${span.name}`,
        });
    },
  };
  // All texts of valid JSON are strings, which are read with their exact ends.
  if (isWholeJson) {
    findInBrackets(scan);
    return merged(spans);
  }
  const entries = isSentence ? [] : findInLines(scan);
  for (const find of [findInXml, findInBrackets, findInWords, findByForm]) find(scan);
  return namedByEntries(merged(spans), entries);
}

/**
 * Returns the secrets of a text in their order. With a `path`, the text is the value of that znode or field. Without
 * one, it is a sentence, a name or a path.
 */
export function findSecrets(text: string, path?: string): SecretSpan[] {
  if (path === undefined) return spansIn(text, noScope, readingOf(text, true), 0);
  const scope = scopeOfPath(path);
  const whole = trimmed(text, { from: 0, to: text.length });
  return isSecret(scope, text.slice(whole.from, whole.to))
    ? [{ ...whole, name: '' }]
    : spansIn(text, scope, readingOf(text, false), 0);
}
