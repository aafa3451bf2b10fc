import { hiddenParts } from '@/lib/base/visible-name';

export interface VisibleTextProps {
  readonly text: string;
  /** Shows only the part between these indexes. */
  readonly from?: number;
  readonly to?: number;
}

/** Shows a znode's name or path with invisible characters replaced by their codes. */
export function VisibleText({ text, from = 0, to = text.length }: VisibleTextProps) {
  const marks = hiddenParts(text).filter(({ index, end }) =>
    index === end ? index > from && index <= to : index >= from && index < to,
  );
  if (marks.length === 0) return text.slice(from, to);
  return marks.flatMap(({ index, end, code }, position) => [
    ...(position === 0 ? [text.slice(from, index)] : []),
    <span key={`${index}-${end}`} className="rounded-base bg-warn-soft px-0.5 text-warn-text">
      {code}
    </span>,
    text.slice(end, marks[position + 1]?.index ?? to),
  ]);
}
