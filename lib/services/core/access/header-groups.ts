import { namesInJson } from '@/lib/access/claims';
import { textOfHeader } from './header-text';
import { oneLine } from './one-line';

/** Reads the groups in a proxy's header. A separator that is quoted or escaped is part of a name. */

function split(text: string, separator: string): string[] {
  const mark = `\\x${separator.charCodeAt(0).toString(16)}`;
  const item = new RegExp(` *"((?:\\\\.|[^"\\\\])*)" *(?=${mark}|$)|(?:\\\\.?|[^${mark}\\\\])+`, 'g');
  return [...text.matchAll(item)].map(
    ([whole, inQuotes]) => inQuotes?.replace(/\\(["\\])/g, '$1') ?? whole.replace(/^ +/, ''),
  );
}

/** Commas also separate the parts of a DN, which runs from its `cn` to its last `dc`. */
function withWholeDns(names: readonly string[]): string[] {
  const typeAt = (index: number) => /^(cn|ou|o|dc) *=/i.exec(names[index] ?? '')?.[1]?.toLowerCase();
  const whole: string[] = [];
  let from = 0;
  for (const [index, name] of names.entries()) {
    whole.push(name);
    const type = typeAt(index);
    if (type === undefined) from = whole.length;
    else if (type === 'dc' && typeAt(index + 1) !== 'dc') from = whole.push(whole.splice(from).join(','));
  }
  return whole;
}

export function groupsOfHeader(header: string, separator: string): readonly string[] {
  const text = textOfHeader(header);
  // Percent-escapes are decoded after the split, because %2C is a comma within a name.
  const listed = (): string[] =>
    /%[\da-f]{2}/i.test(header) ? split(header, separator).map(textOfHeader) : split(text, separator);
  const names =
    namesInJson(text) ?? (separator === ',' && !header.includes('"') ? withWholeDns(listed()) : listed());
  return names.map((name) => oneLine(name)).filter((name) => name !== '');
}
