import type { Check, EveryoneCan } from '@/lib/api/checks';
import { checkPathError, parseAge, parseCount, parseValuePath, parseSameAs } from '@/lib/api/check-grammar';

/** The text fields of the check form. An empty field sets no expectation. */

export type CheckTextField =
  | 'name'
  | 'path'
  | 'children'
  | 'ageBelow'
  | 'json'
  | 'is'
  | 'isNot'
  | 'contains'
  | 'sameAs';

export interface CheckForm extends Readonly<Record<CheckTextField, string>> {
  readonly exists: boolean;
  readonly everyoneCan: EveryoneCan | 'any';
  readonly severity: Check['severity'];
}

/** The text that represents an empty string in the form. */
const empty = '""';
const textOf = (value: unknown): string => (value === undefined ? '' : String(value) || empty);

export function checkFormOf(check: Check | null): CheckForm {
  const { name = '', path = '', severity = 'warn' } = check ?? {};
  const { exists = true, children, ageBelow = '', sameAs = '', value = {} } = check?.expect ?? {};
  const { json = '', contains = '', is, isNot } = value;
  return {
    name,
    path,
    severity,
    exists,
    everyoneCan: check?.expect.everyoneCan ?? 'any',
    ageBelow,
    sameAs,
    json,
    contains,
    children: textOf(children),
    is: textOf(is),
    isNot: textOf(isNot),
  };
}

/** Converts the form to a check. An unchanged field keeps its type from `before`, so a number stays a number. */
export function checkOf(form: CheckForm, before: Check | null): Check {
  const head = { name: form.name.trim(), path: form.path.trim(), severity: form.severity };
  if (!form.exists) return { ...head, expect: { exists: false } };
  const trimmed = (field: CheckTextField): string | undefined => form[field].trim() || undefined;
  const scalar = (field: 'is' | 'isNot') => {
    const was = before?.expect.value?.[field];
    return form[field] === textOf(was) ? was : trimmed(field) === empty ? '' : trimmed(field);
  };
  const value = {
    json: trimmed('json'),
    is: scalar('is'),
    isNot: scalar('isNot'),
    contains: form.contains || undefined,
  };
  const hasAny = (fields: object): boolean => Object.values(fields).some((one) => one !== undefined);
  const more = {
    children: trimmed('children'),
    value: hasAny(value) ? value : undefined,
    ageBelow: trimmed('ageBelow'),
    sameAs: trimmed('sameAs'),
    everyoneCan: form.everyoneCan === 'any' ? undefined : form.everyoneCan,
  };
  const omitsExists = before !== null && before.expect.exists === undefined && hasAny(more);
  return { ...head, expect: { exists: omitsExists ? undefined : true, ...more } };
}

export function invalidCheckFieldsOf({
  path,
  expect: { children, ageBelow, value, sameAs },
}: Check): CheckTextField[] {
  const invalid = {
    path: path !== '' && checkPathError(path) !== null,
    children: children !== undefined && parseCount(String(children)) === null,
    ageBelow: ageBelow !== undefined && parseAge(ageBelow) === null,
    json: value?.json !== undefined && parseValuePath(value.json) === null,
    sameAs: sameAs !== undefined && parseSameAs(sameAs, path) === null,
  };
  return (Object.keys(invalid) as (keyof typeof invalid)[]).filter((field) => invalid[field]);
}
