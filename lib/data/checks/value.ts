import { findNodeAtLocation, type Node, type ParseError, parseTree } from 'jsonc-parser';
import type { ExpectedValue } from '@/lib/api/checks';
import { parseValuePath } from '@/lib/api/check-grammar';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localize } from '@/lib/i18n/localize';

/** Compares a value with the expectation. Numbers stay text, so 64-bit ids keep their digits. */

const shownMax = 60;

function shown(value: unknown): string {
  const text = String(value);
  return JSON.stringify(text.length > shownMax ? `${text.slice(0, shownMax)}…` : text);
}

function jsonOf(text: string): Node | undefined {
  const errors: ParseError[] = [];
  try {
    const root = parseTree(text, errors, { disallowComments: true });
    return errors.length === 0 ? root : undefined;
  } catch {
    // The nesting overflows the stack.
    return undefined;
  }
}

/** Numbers are compared as text too: version 1.10 is not 1.1, and mode 0755 is not 755. Only in JSON, 80.0 is the integer 80. */
const equals = (found: string, wanted: unknown, isJsonNumber: boolean): boolean =>
  found === String(wanted) || (isJsonNumber && Number.isInteger(wanted) && Number(found) === wanted);

function compare(
  subject: LocalizedText,
  found: string,
  { is, isNot, contains }: ExpectedValue,
  isJsonNumber = false,
): LocalizedText | null {
  if (is !== undefined && !equals(found, is, isJsonNumber))
    return localize('checks.unexpected', { subject, found: shown(found), expected: shown(is) });
  if (isNot !== undefined && equals(found, isNot, isJsonNumber))
    return localize('checks.forbidden', { subject, found: shown(found) });
  if (contains === undefined || found.includes(contains)) return null;
  return localize('checks.notContained', { subject, expected: shown(contains) });
}

/** Ignores whitespace and a byte order mark around the value. */
export function valueMismatch(path: string, whole: string, expected: ExpectedValue): LocalizedText | null {
  const { json } = expected;
  const text = whole.trim();
  if (json === undefined) return compare(localize('checks.subjects.value', { path }), text, expected);
  const root = jsonOf(text);
  if (root === undefined) return localize('checks.notJson', { path });
  const node = findNodeAtLocation(root, parseValuePath(json)!);
  if (node === undefined) return localize('checks.noField', { path, field: json });
  const found =
    node.type === 'string' ? String(node.value) : text.slice(node.offset, node.offset + node.length);
  const subject = localize('checks.subjects.field', { path, field: json });
  return compare(subject, found, expected, node.type === 'number');
}
