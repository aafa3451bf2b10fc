import { meaningsIn, type Meaning } from '@/lib/data/values/meanings';
import type { TokenRun } from './tokens';

/** An annotation in a line: invisible white space, or a recognized time, size or address. */
export interface Mark {
  readonly from: number;
  readonly to: number;
  readonly what: 'blank' | Meaning;
}

/** Trailing white space, and Unicode spaces that look like an ordinary one. */
const hiddenBlank = /[ \t]+$|(?! )\p{Zs}+/gu;

export function marksOf(line: string): Mark[] {
  const blanks = [...line.matchAll(hiddenBlank)].map(({ 0: found, index }): Mark => ({
    from: index,
    to: index + found.length,
    what: 'blank',
  }));
  const meanings = meaningsIn(line).map(({ from, to, meaning }): Mark => ({ from, to, what: meaning }));
  return [...meanings, ...blanks].sort((one, other) => one.from - other.from);
}

export interface Piece extends TokenRun {
  readonly mark: Mark | null;
}

/** Splits the runs of a line at the boundaries of its marks. */
export function piecesOf(runs: readonly TokenRun[]): Piece[] {
  const marks = marksOf(runs.map(({ text }) => text).join(''));
  if (marks.length === 0) return runs.map((run) => ({ ...run, mark: null }));
  const pieces: Piece[] = [];
  let start = 0;
  for (const { text, kind } of runs) {
    const end = start + text.length;
    for (let at = start; at < end;) {
      const mark = marks.find(({ to }) => to > at) ?? null;
      const isIn = mark !== null && mark.from <= at;
      const to = Math.min(end, mark === null ? end : isIn ? mark.to : mark.from);
      pieces.push({ text: text.slice(at - start, to - start), kind, mark: isIn ? mark : null });
      at = to;
    }
    start = end;
  }
  return pieces;
}

/** Returns the pieces between two columns. */
export function slicePieces(pieces: readonly Piece[], from: number, to: number): Piece[] {
  let end = 0;
  return pieces.flatMap((piece) => {
    const start = end;
    end += piece.text.length;
    const text = piece.text.slice(Math.max(0, from - start), Math.max(0, to - start));
    return text === '' ? [] : [{ ...piece, text }];
  });
}
