import { findSecrets } from './find';
import { placeholder, replaceSpans } from './hide';
import type { SecretSpan } from './scan';

/**
 * Puts the secrets back into a value that was edited while they were hidden. The result has no placeholder in the place
 * of a secret, and each secret stays in its own field. Where that is not certain, there is no result. Pure.
 */

/** Programs and models spell the placeholder in these ways too. */
const spellings = String.raw`…|\\{1,8}u2026|%(?:25)?E2%(?:25)?80%(?:25)?A6|&#8230;|&#x2026;|&hellip;`;
const anyPlaceholder = new RegExp(spellings, 'gi');
const contextLength = 20;
const onlyPlaceholder = new RegExp(String.raw`^\s*(?:${spellings}|\.{3}|\*{3,})\s*$`, 'i');

const textOf = (text: string, { from, to }: SecretSpan): string => text.slice(from, to);
const isStandIn = (secret: string): boolean =>
  secret.search(anyPlaceholder) >= 0 || onlyPlaceholder.test(secret);

/** Whether a name or a path has a placeholder in the place of a secret. */
export const hasHiddenSecret = (text: string): boolean =>
  findSecrets(text).some((span) => isStandIn(textOf(text, span)));

/** `unclear` names the field whose secret is not known. It is empty for the whole value. */
export type Restored = { readonly text: string } | { readonly unclear: string };

interface Side {
  readonly text: string;
  readonly spans: readonly SecretSpan[];
  readonly byName: ReadonlyMap<string, readonly SecretSpan[]>;
}

function sideOf(text: string, path: string): Side {
  const spans = findSecrets(text, path);
  return { text, spans, byName: Map.groupBy(spans, ({ name }) => name) };
}

/** Returns the texts before, between and after the secrets. */
const gapsOf = (text: string, spans: readonly SecretSpan[]): string[] => [
  ...spans.map(({ from }, at) => text.slice(spans[at - 1]?.to ?? 0, from)),
  text.slice(spans.at(-1)?.to ?? 0),
];

/** Several secrets of one name, as in a list, are known by their order. To swap two items takes edits in two places. */
function hasOneEdit(current: Side, edited: Side): boolean {
  const old = gapsOf(current.text, current.spans);
  const now = gapsOf(edited.text, edited.spans);
  return old.length === now.length && old.filter((gap, at) => gap !== now[at]).length <= 1;
}

/** A secret is spelled for its quotes, so they must be the same. */
const quoteOf = (text: string, { from }: SecretSpan): string => /["']/.exec(text[from - 1] ?? '')?.[0] ?? '';

/** Returns each ellipsis that is not in the place of a secret, as the text before it on its line. */
function otherEllipses({ text, spans }: Side): string[] {
  const rest = gapsOf(text, spans).join('\n');
  return Array.from(rest.matchAll(anyPlaceholder), ({ index }) =>
    rest.slice(Math.max(0, index - contextLength), index).replace(/^[^]*\n/, ''),
  );
}

/** A placeholder in a field that was renamed is no longer in the place of a secret, but still stands for one. */
function lostSecret(current: Side, edited: Side): string | undefined {
  const old = new Set(otherEllipses(current));
  if (otherEllipses(edited).every((one) => old.has(one))) return undefined;
  const keptCount = (name: string): number =>
    edited.byName.get(name)?.filter((span) => isStandIn(textOf(edited.text, span))).length ?? 0;
  return [...current.byName].find(([name, own]) => keptCount(name) < own.length)?.[0];
}

/** `currentText` is empty if the znode is new, or its value is not known. */
export function restoreSecrets(editedText: string, currentText: string, path: string): Restored {
  const current = sideOf(currentText, path);
  const edited = sideOf(editedText, path);
  const isWhole = editedText.trim() === placeholder && (currentText === '' || current.spans.length > 0);
  const lost = isWhole ? '' : lostSecret(current, edited);
  if (lost !== undefined) return { unclear: lost };
  const isInOrder = hasOneEdit(current, edited);
  const secrets = new Map<SecretSpan, SecretSpan>();
  for (const [name, spans] of edited.byName) {
    const known = current.byName.get(name) ?? [];
    const isClear = name !== '' && known.length === spans.length && (known.length === 1 || isInOrder);
    for (const [at, span] of spans.entries()) {
      const given = textOf(editedText, span);
      if (!isStandIn(given)) continue;
      const old = known[at];
      if (old === undefined || !isClear || !onlyPlaceholder.test(given)) return { unclear: name };
      const isSameQuote = quoteOf(editedText, span) === (old.isBare ? '"' : quoteOf(currentText, old));
      if (!isSameQuote) return { unclear: name };
      secrets.set(span, old);
    }
  }
  return withSecrets(edited, currentText, secrets, path);
}

/** Reads the result again, because a secret of several lines may not fit a new indentation. */
function withSecrets(
  edited: Side,
  currentText: string,
  secrets: ReadonlyMap<SecretSpan, SecretSpan>,
  path: string,
): Restored {
  const planned = edited.spans.map((span) => {
    const old = secrets.get(span);
    const quotes = old?.isBare ? 1 : 0;
    const secret = old === undefined ? textOf(edited.text, span) : textOf(currentText, old);
    return { name: span.name, from: span.from - quotes, to: span.to + quotes, secret };
  });
  const text = replaceSpans(edited.text, planned, ({ secret }) => secret);
  const found = findSecrets(text, path).map((span) => textOf(text, span));
  const misread = planned.find(({ secret }, at) => found[at] !== secret);
  return misread === undefined ? { text } : { unclear: misread.name };
}
