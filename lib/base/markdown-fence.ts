/** Text that is copied from a chat or a README often keeps the Markdown fence around it. */

export const markdownFenceReason =
  'the text is inside a Markdown code fence; remove the fence lines (``` or ~~~) and any text outside them';

export interface FenceFault {
  /** From 1. */
  readonly line: number;
  readonly reason: string;
}

export const startsWithFence = (text: string): boolean => /^(?:```|~~~)/.test(text);

function lineAt(text: string, offset: number): number {
  const lineEnd = /\r\n?|\n/g;
  let line = 1;
  while (lineEnd.test(text) && lineEnd.lastIndex <= offset) line += 1;
  return line;
}

/**
 * Finds a fence in the first or the last line. Ask only about a text that was rejected, because some formats accept these
 * lines. A fence within a value is indented or followed by a quote, so it is not found.
 */
export function markdownFenceFault(text: string): FenceFault | null {
  const start = text.search(/\S|$/);
  if (startsWithFence(text.slice(start))) return { line: lineAt(text, start), reason: markdownFenceReason };
  const content = text.trimEnd();
  if (!/[\r\n](?:`{3,}|~{3,})$/.test(content.slice(-100))) return null;
  return { line: lineAt(text, content.length), reason: markdownFenceReason };
}
