import { expect, test } from 'vitest';
import { sources } from '../support/sources';

// Pages import limits from lib/api/limits.ts. A copy could diverge unnoticed.
test('browser code does not duplicate a server limit', () => {
  const [limits] = sources(/^lib\/api\/limits\.ts$/);
  const names = [...limits!.text.matchAll(/export const (\w+)/g)].map(([, name]) => name);
  const defined = new RegExp(`\\bconst (${names.join('|')})\\b`);
  const copies = sources(/^(app|components|lib\/(queries|i18n))\/.*\.tsx?$/).filter(({ text }) =>
    defined.test(text),
  );
  expect(names.length).toBeGreaterThan(5);
  expect(copies.map(({ file }) => file)).toEqual([]);
});
