import { linesOf } from './decode';
import { importFault } from './imported';

/**
 * Parsers of nested formats call themselves for each level, and one that runs out of stack can end the process. So levels are
 * counted before, roughly: by brackets, wherever they are, and by what indents a line.
 */
const levelsMax = 1_000;

export function requireFewLevels(text: string): void {
  let open = 0;
  for (let at = 0; at < text.length; at += 1) {
    // This bit makes [ a { and ] a }.
    const character = text.charCodeAt(at) | 0x20;
    if (character === 0x7b) open += 1;
    else if (character === 0x7d) open = Math.max(0, open - 1);
    if (open > levelsMax) throw importFault(`it has more than ${levelsMax} levels`);
  }
}

export function requireLittleIndentation(text: string): void {
  const deep = linesOf(text).findIndex((line) => /^[\s?-]*/.exec(line)![0].length > levelsMax);
  if (deep >= 0) throw importFault(`more than ${levelsMax} characters indent it`, deep + 1);
}
