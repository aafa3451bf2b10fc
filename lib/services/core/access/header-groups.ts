import { namesInJson } from '@/lib/access/claims';

/** Reads the groups in a proxy's header. A separator that is quoted or escaped is part of a name. */

/** Unlike `trim`, keeps a no-break space, which makes another name. */
const withoutBlanks = (text: string): string => /[^ \t](?:.*[^ \t])?/s.exec(text)?.[0] ?? '';

function split(text: string, separator: string): string[] {
  const mark = `\\x${separator.charCodeAt(0).toString(16)}`;
  const item = new RegExp(` *"((?:\\\\.|[^"\\\\])*)" *(?=${mark}|$)|(?:\\\\.?|[^${mark}\\\\])+`, 'g');
  return [...text.matchAll(item)].map(
    ([whole, inQuotes]) => inQuotes?.replace(/\\(["\\])/g, '$1') ?? withoutBlanks(whole),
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

export function groupsOfHeader(text: string, separator: string): readonly string[] {
  const listed = (): string[] => split(text, separator);
  const names =
    namesInJson(text) ?? (separator === ',' && !text.includes('"') ? withWholeDns(listed()) : listed());
  return names.filter((name) => name !== '');
}
