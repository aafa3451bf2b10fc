import { edgesOf } from '../nesting';
import type { Shape } from '../open-value';

/** Maps each foldable line to the line on which its block ends. Both are 0-based. */
export function foldsOf(text: string, shape: Shape): ReadonlyMap<number, number> {
  const folds = new Map<number, number>();
  const open: number[] = [];
  let line = 0;
  let lineEnd = endAfter(text, 0);
  for (const edge of edgesOf(text, shape)) {
    for (; lineEnd < edge.from; line += 1) lineEnd = endAfter(text, lineEnd + 1);
    if (edge.opens) open.push(line);
    else {
      const from = open.pop();
      // The outermost block that starts on a line closes last, so it wins.
      if (from !== undefined && line > from + 1) folds.set(from, line);
    }
  }
  return folds;
}

function endAfter(text: string, at: number): number {
  const end = text.indexOf('\n', at);
  return end < 0 ? text.length : end;
}
