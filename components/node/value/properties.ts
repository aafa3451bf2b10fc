import { isContinued } from '@/lib/base/properties';

/** Whether all lines except blanks and comments look like `name=…`. With four or more lines, 80% are enough. */
export function looksLikeProperties(text: string): boolean {
  const contentLines = text
    .split(/\r\n|\r|\n/)
    .filter(
      (line, index, lines) =>
        !isContinued(lines[index - 1] ?? '') && line.trim() !== '' && !/^\s*[#!]/.test(line),
    );
  if (contentLines.length === 0) return false;
  const named = contentLines.filter((line) => /^\s*[\w.\-/[\]]+\s*=/.test(line));
  return (
    named.length === contentLines.length ||
    (contentLines.length >= 4 && named.length >= contentLines.length * 0.8)
  );
}
