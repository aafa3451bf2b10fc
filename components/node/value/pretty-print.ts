import { layOutJson, showEscaped } from '@/lib/data/values/layout';
import { formatXml } from './format-xml';
import { isJson, type Shape } from './open-value';

const lengthMax = 1_048_576;

/**
 * Pretty-prints a text for reading: indents single-line JSON and XML, and shows escaped letters as letters. Returns
 * null if nothing would change.
 */
export function prettyPrintValue(shape: Shape, text: string): string | null {
  if (text.length > lengthMax) return null;
  const laidOut = layOut(shape, text);
  return laidOut === null || laidOut === text ? null : laidOut;
}

function layOut(shape: Shape, text: string): string | null {
  const isOneLine = !/[\r\n]/.test(text.trim());
  switch (shape) {
    case 'json': {
      const body = text.replace(/^\uFEFF/, '');
      return showEscaped((isOneLine && isJson(body) ? layOutJson(body) : null) ?? text);
    }
    case 'xml':
      return isOneLine ? indentedXml(text) : null;
    case 'properties':
      return showEscaped(text);
    default:
      return null;
  }
}

function indentedXml(text: string): string | null {
  try {
    return formatXml(text.replace(/^\uFEFF/, ''));
  } catch {
    return null;
  }
}
