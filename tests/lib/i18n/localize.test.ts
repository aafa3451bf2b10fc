import { expect, test } from 'vitest';
import { explanation, localize } from '@/lib/i18n/localize';
import { reason } from '@/lib/services/ensemble/restarts/reasons';

test('a localized argument is inserted in the language of the message', () => {
  expect(localize('checks.unreadable', { path: '/a', why: localize('checks.why.masked') })).toEqual({
    en: '/a cannot be read: its value is masked',
    zh: '无法读取 /a：数据已脱敏',
  });
});

test('digits are grouped only if the message asks for it', () => {
  expect(localize('checks.childCount', { path: '/a', count: 30_000, expected: 1 }).en).toBe(
    '/a has 30000 children, not 1',
  );
  expect(localize('lenses.partlyRead', { read: 1_000, total: 30_000 }).en).toBe(
    'Only 1,000 of 30,000 were read',
  );
});

test('arguments are never parsed as ICU, and quoted braces are printed', () => {
  expect(explanation(reason('placeholder', { name: 'id', member: "<b>'{x}' #" })).en).toBe(
    "The restart command has {id}, which is unknown for <b>'{x}' #. " +
      'Commands can have {host}, {port}, {name} for a host name, and {id} if the member reports it.',
  );
});

test('a problem without advice ends with its full stop', () => {
  expect(explanation(reason('person', { member: 'a' }))).toEqual({
    en: 'Restart a now.',
    zh: '请现在重启 a。',
  });
});

test('unknown keys and missing arguments do not compile', () => {
  // @ts-expect-error There is no such key.
  expect(() => localize('checks.unknown')).toThrow();
  // @ts-expect-error The path is missing.
  expect(() => localize('checks.missing')).toThrow();
  // @ts-expect-error Only the advice needs `seconds`.
  expect(() => reason('mayRestart', { member: 'a' })).toThrow();
});
