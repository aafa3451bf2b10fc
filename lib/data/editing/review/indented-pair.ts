import { layOutJson } from '@/lib/data/values/layout';

const lengthMax = 2_000_000;
const token = /(\s*)("[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+|$)/g;

function isCompactJson(text: string): boolean {
  if (text.length > lengthMax || !/^[[{][^\r\n]*$/.test(text.trim())) return false;
  try {
    return JSON.parse(text.trim()) !== null;
  } catch {
    return false;
  }
}

/** The white space before each token, with the punctuation that it belongs to. */
function gapsOf(text: string): { role: string; gap: string }[] {
  let previous = '';
  return Array.from(text.matchAll(token), ([, gap = '', next = '']) => {
    const role = /^[,:]$/.test(previous)
      ? previous
      : /^[\]},:]?$/.test(next)
        ? `${/^[[{]?$/.test(previous)}${next}`
        : previous;
    previous = next;
    return { role, gap };
  });
}

function hasSameSpacing(before: string, after: string): boolean {
  const old = gapsOf(before);
  const now = gapsOf(after);
  if (old.length === now.length && old.every(({ gap }, index) => gap === now[index]!.gap)) return true;
  const style = new Map<string, string>();
  return old.concat(now).every(({ role, gap }) => {
    if (!style.has(role)) style.set(role, gap);
    return style.get(role) === gap;
  });
}

/** Indents two versions of compact JSON, of which one can be empty. Null if that could hide a change of white space. Pure. */
export function indentedPair(before: string, after: string): { before: string; after: string } | null {
  const texts = [before, after].filter((text) => text !== '');
  if (texts.length === 0 || !texts.every(isCompactJson)) return null;
  if (texts.length === 2 && !hasSameSpacing(before, after)) return null;
  const old = layOutJson(before);
  const now = layOutJson(after);
  return old === null || now === null ? null : { before: old, after: now };
}
