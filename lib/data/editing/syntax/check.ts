import { withoutJsonExtras } from '@/lib/data/formats/json-text';
import type { SyntaxProblem } from './problem';

/** Finds the first syntax error of a text. Each parser is loaded on demand. */

export interface LocatedProblem extends Required<Omit<SyntaxProblem, 'firstOffset'>> {
  /** From 1. */
  readonly line: number;
  /** From 0. */
  readonly column: number;
  /** The first line of a repeated key. */
  readonly firstLine?: number;
}

const subjectLengthMax = 40;

export const hasSyntax = (shape: string): boolean =>
  ['json', 'jsonc', 'yaml', 'xml', 'properties'].includes(shape);

async function problemOf(
  shape: string,
  text: string,
  signal: AbortSignal | undefined,
): Promise<SyntaxProblem | null> {
  if (shape === 'json') return (await import('./json')).jsonProblem(text);
  if (shape === 'jsonc') return problemOf('json', withoutJsonExtras(text).text, signal);
  if (shape === 'properties') return (await import('./properties')).propertiesProblem(text);
  if (shape === 'xml') return (await import('./xml')).xmlProblem(text);
  return (await import('./yaml')).yamlProblem(text, async () => {
    await new Promise((resolve) => setTimeout(resolve));
    signal?.throwIfAborted();
  });
}

function readable(subject: string): string {
  const short = subject.length > subjectLengthMax ? `${subject.slice(0, subjectLengthMax)}…` : subject;
  return short.replace(
    /(?! )[\p{C}\p{Z}]/gu,
    (one) => `U+${one.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`,
  );
}

/** The range of a problem is within one line and never empty, so that it can be marked. An empty text is valid. */
export async function checkSyntax(
  shape: string,
  text: string,
  signal?: AbortSignal,
): Promise<LocatedProblem | null> {
  if (!hasSyntax(shape) || text.trim() === '') return null;
  const start = text.startsWith('\uFEFF') ? 1 : 0;
  const problem = await problemOf(shape, text.slice(start), signal);
  if (problem === null) return null;
  let offset = Math.min(start + problem.offset, text.length - 1);
  while (offset > 0 && '\r\n'.includes(text[offset]!)) offset -= 1;
  const marked = /^[^][^\r\n]*/.exec(text.slice(offset, offset + Math.max(1, problem.length)))![0];
  const linesBefore = (end: number): string[] => text.slice(0, end).split(/\r\n|\r|\n/);
  const lines = linesBefore(offset);
  return {
    code: problem.code,
    offset,
    length: marked.length,
    subject: readable(problem.subject ?? marked),
    line: lines.length,
    column: lines.at(-1)!.length,
    ...(problem.firstOffset !== undefined && { firstLine: linesBefore(start + problem.firstOffset).length }),
  };
}
