import { layOutJson } from '@/lib/data/values/layout';
import { formatXml } from './format-xml';
import { isJson, type Shape } from './open-value';

// jsonc-parser and yaml format and validate values without changing numbers. Libraries for XML trim texts, so that
// formatter is ours.

export function canFormat(shape: Shape): boolean {
  return shape === 'json' || shape === 'xml';
}

/** JSON is formatted by changing only white space, so that a 20-digit number keeps all its digits. */
export async function formatText(shape: Shape, text: string, lineSeparator: string): Promise<string> {
  const bom = text.startsWith('\uFEFF') ? '\uFEFF' : '';
  const body = text.slice(bom.length);
  if (shape === 'json') {
    const laidOut = isJson(body) ? layOutJson(body, lineSeparator) : null;
    if (laidOut !== null) return bom + laidOut;
    const { applyEdits, format } = await import('jsonc-parser');
    const edits = format(body, undefined, { tabSize: 2, insertSpaces: true, eol: lineSeparator });
    return bom + applyEdits(body, edits);
  }
  return shape === 'xml' ? bom + formatXml(body, lineSeparator) : text;
}
