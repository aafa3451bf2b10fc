import { restoreEscapes, restoreJsonSpacing, restoreSpacing } from '@/lib/data/editing/stored-style';
import { layOutJson, showEscaped } from '@/lib/data/values/layout';
import { formatXml } from './format-xml';
import { isJson, type Shape } from './open-value';

const lengthMax = 1_048_576;

/**
 * Pretty-prints a text: indents single-line JSON and XML, and shows escaped letters as letters. Returns
 * null if nothing would change.
 */
export function prettyPrintValue(shape: Shape, text: string): string | null {
  if (text.length > lengthMax) return null;
  const laidOut = layOut(shape, text);
  return laidOut === null || laidOut === text ? null : laidOut;
}

const isOneLine = (text: string): boolean => !/[\r\n]/.test(text.trim());

function layOut(shape: Shape, text: string): string | null {
  switch (shape) {
    case 'json': {
      const body = text.replace(/^\uFEFF/, '');
      return showEscaped((isOneLine(text) && isJson(body) ? layOutJson(body) : null) ?? text);
    }
    case 'xml':
      return isOneLine(text) ? indentedXml(text) : null;
    case 'properties':
      return showEscaped(text);
    default:
      return null;
  }
}

function indentedXml(text: string, lineSeparator = '\n'): string | null {
  try {
    return formatXml(text.replace(/^\uFEFF/, ''), lineSeparator);
  } catch {
    return null;
  }
}

/** Reverses `prettyPrintValue` for a text that was edited since. */
export function inStoredStyle(shape: Shape, stored: string, edited: string): string {
  if (shape === 'xml') {
    const before = xmlLines(stored);
    const after = xmlLines(edited);
    return before === null || after === null ? edited : restoreSpacing(stored, before, after);
  }
  const wasIndented = shape === 'json' && isOneLine(stored) && isJson(stored);
  // Java reads properties as Latin-1 by default, so their new letters are always escaped.
  return restoreEscapes(
    stored,
    wasIndented ? restoreJsonSpacing(showEscaped(stored), edited) : edited,
    shape === 'properties',
  );
}

/** Returns the parts between which white space has no meaning. Valid XML has no NUL, so it can separate them. */
function xmlLines(text: string): string[] | null {
  const lines = text.includes('\0') ? null : indentedXml(text, '\0');
  return lines?.split('\0').map((line) => line.trimStart()) ?? null;
}
