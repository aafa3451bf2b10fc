import { layOutJson, layOutXml, showEscaped, type XmlPart } from '@/lib/data/values/layout';
import { isJson, type Shape } from './open-value';
import { xmlTags } from './reader/tokens';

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
      return isOneLine ? layOutXml(xmlParts(text)) : null;
    case 'properties':
      return showEscaped(text);
    default:
      return null;
  }
}

/** Declarations and comments are not part of any element's text. */
const withoutText = /^(?:<!--(?:(?!-->)[^])*-->|<\?(?:(?!\?>)[^])*\?>|<!DOCTYPE[^>]*>|[ \t\r\n\uFEFF])*$/;

function* xmlParts(text: string): Generator<XmlPart> {
  let at = 0;
  let before: XmlPart['kind'] | null = null;
  // Spaces are dropped only between elements. Inside a text, or as an element's whole content, they are data.
  const between = (to: number, next: XmlPart['kind'] | null): XmlPart[] => {
    const raw = text.slice(at, to);
    const isWholeContent = before === 'open' && next === 'close';
    const content = !isWholeContent && withoutText.test(raw) ? raw.trim() : raw;
    return content === '' ? [] : [{ text: content, kind: 'text' }];
  };
  for (const { from, to } of xmlTags(text)) {
    const tag = text.slice(from, to);
    const kind = tag.startsWith('</') ? 'close' : tag.endsWith('/>') ? 'whole' : 'open';
    yield* between(from, kind);
    yield { text: tag, kind };
    [at, before] = [to, kind];
  }
  yield* between(text.length, null);
}
