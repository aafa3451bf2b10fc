import { hiddenCharacters, hiddenCode } from '@/lib/base/visible-name';

export interface VisibleTextProps {
  readonly text: string;
  /** Shows only the part between these indexes. */
  readonly from?: number;
  readonly to?: number;
}

/** Shows a znode's name or path with invisible characters replaced by their codes. */
export function VisibleText({ text, from = 0, to = text.length }: VisibleTextProps) {
  const marks = [...text.matchAll(hiddenCharacters)].filter(({ index }) => index >= from && index < to);
  if (marks.length === 0) return text.slice(from, to);
  return marks.flatMap(({ 0: found, index }, position) => {
    const end = index + found.length;
    return [
      ...(position === 0 ? [text.slice(from, index)] : []),
      <span key={index} className="rounded-base bg-warn-soft px-0.5 text-warn-text">
        {hiddenCode(found)}
      </span>,
      text.slice(end, marks[position + 1]?.index ?? to),
    ];
  });
}
