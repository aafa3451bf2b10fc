import { findNodeAtLocation, type Node, type ParseError, parseTree } from 'jsonc-parser';
import type { ExpectedValue } from '@/lib/api/checks';
import { parseValuePath } from '@/lib/api/check-grammar';
import type { LocalizedText } from '@/lib/base/localized-text';
import { hideSecrets, placeholder } from '@/lib/base/secrets/hide';
import { localize } from '@/lib/i18n/localize';

/** Compares a value with the expectation. Numbers stay text, so 64-bit ids keep their digits. The result becomes an alert, so it quotes no secret. */

const shownMax = 60;

function shown(text: string): string {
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

interface Found {
  readonly text: string;
  /** The znode's path, with that of the field. */
  readonly name: string;
  readonly withoutSecrets: () => string;
  readonly isJsonNumber?: boolean;
}

function compare(
  subject: LocalizedText,
  { text: found, name, withoutSecrets, isJsonNumber = false }: Found,
  { is, isNot, contains }: ExpectedValue,
): LocalizedText | null {
  const expected = (value: unknown): string =>
    shown(withoutSecrets() === placeholder ? placeholder : hideSecrets(String(value), name));
  if (is !== undefined && !equals(found, is, isJsonNumber))
    return localize('checks.unexpected', { subject, found: shown(withoutSecrets()), expected: expected(is) });
  if (isNot !== undefined && equals(found, isNot, isJsonNumber))
    return localize('checks.forbidden', { subject, found: shown(withoutSecrets()) });
  if (contains === undefined || found.includes(contains)) return null;
  return localize('checks.notContained', { subject, expected: expected(contains) });
}

/** Returns undefined if the text is not JSON, and null if it lacks the field. */
function fieldIn(text: string, json: string): Pick<Found, 'text' | 'isJsonNumber'> | null | undefined {
  const root = jsonOf(text);
  if (root === undefined) return undefined;
  const node = findNodeAtLocation(root, parseValuePath(json)!);
  if (node === undefined) return null;
  return {
    text: node.type === 'string' ? String(node.value) : text.slice(node.offset, node.offset + node.length),
    isJsonNumber: node.type === 'number',
  };
}

/** Ignores whitespace and a byte order mark around the value. */
export function valueMismatch(path: string, whole: string, expected: ExpectedValue): LocalizedText | null {
  const { json } = expected;
  const text = whole.trim();
  const hidden = (): string => hideSecrets(text, path);
  if (json === undefined)
    return compare(
      localize('checks.subjects.value', { path }),
      { text, name: path, withoutSecrets: hidden },
      expected,
    );
  const field = fieldIn(text, json);
  if (field === undefined) return localize('checks.notJson', { path });
  if (field === null) return localize('checks.noField', { path, field: json });
  // Other fields can make this one a secret, as in a pair of name and value.
  const withoutSecrets = (): string => fieldIn(hidden(), json)?.text ?? placeholder;
  const subject = localize('checks.subjects.field', { path, field: json });
  return compare(subject, { ...field, name: `${path}/${json}`, withoutSecrets }, expected);
}
