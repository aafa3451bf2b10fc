import { linesOf } from './decode';
import { importError } from './imported';

/**
 * Parsers of nested formats are recursive, and a stack overflow can end the process. So the depth is estimated first,
 * from all brackets and from indentation.
 */
const levelsMax = 1_000;

export function checkDepth(text: string): void {
  let open = 0;
  for (let at = 0; at < text.length; at += 1) {
    // This bit turns [ into { and ] into }.
    const character = text.charCodeAt(at) | 0x20;
    if (character === 0x7b) open += 1;
    else if (character === 0x7d) open = Math.max(0, open - 1);
    if (open > levelsMax) throw importError(`it has more than ${levelsMax} levels`);
  }
}

export function checkIndentation(text: string): void {
  const deep = linesOf(text).findIndex((line) => /^[\s?-]*/.exec(line)![0].length > levelsMax);
  if (deep >= 0) throw importError(`it is indented by more than ${levelsMax} characters`, deep + 1);
}
