import type { MarkedChange } from '../marked-change';
import { findSecrets } from './find';
import { placeholder, replaceSpans, standInFor } from './hide';

/** Lets a diff show that a secret changed, but no part of it. Pure. */

/** Unicode's private use area. */
const firstMark = 0xe000;
const markCount = 6_400;
const marks = /[\ue000-\uf8ff]/g;
const namesMax = 3;

/** Replaces each secret with one character, which is the same for equal secrets. */
export class SecretMarks {
  private readonly numbers = new Map<string, number>();

  /** `path` names the znode or the field that has the values. */
  constructor(private readonly path: string) {}

  mark(text: string): string {
    return replaceSpans(text, findSecrets(text, this.path), (span) => {
      const secret = text.slice(span.from, span.to);
      const number = this.numbers.getOrInsert(secret, this.numbers.size);
      return standInFor(span, String.fromCharCode(firstMark + (number % markCount)));
    });
  }

  /** Takes a change of marked texts. */
  hide<Change extends MarkedChange>(change: Change): Change {
    const sides = (['field', 'before', 'after'] as const).flatMap((side) =>
      change[side] === undefined ? [] : [[side, change[side].replace(marks, placeholder)] as const],
    );
    return { ...change, ...Object.fromEntries(sides) };
  }
}

/** Returns the names of the first fields whose secrets differ, and then the placeholder if there are more. */
export function changedSecrets(before: string, after: string, path: string): string[] {
  const byName = (text: string): Map<string, string> => {
    const found = new Map<string, string>();
    for (const { name, from, to } of findSecrets(text, path))
      found.set(name, `${found.get(name) ?? ''}\n${text.slice(from, to)}`);
    return found;
  };
  const old = byName(before);
  const now = byName(after);
  const names = [...new Set([...now.keys(), ...old.keys()])];
  const changed = names.filter((name) => old.get(name) !== now.get(name));
  // A name that was found in broken text can contain markup.
  const shown = [...new Set(changed.flatMap((name) => name.match(/[\p{L}\p{N}_.[\]-]+/gu)?.at(-1) ?? []))];
  return shown.length > namesMax ? [...shown.slice(0, namesMax), placeholder] : shown;
}
