import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { installations, limits, versions } from '../interop/everyday/installations';

test('docs/reference/members.md lists the installations of the everyday tasks, with their limits', () => {
  const text = readFileSync('docs/reference/members.md', 'utf8');
  const lines = text.slice(text.indexOf('### Installations')).match(/^\|.*\|$/gm)!;
  const rows = lines.slice(2).map((line) =>
    line
      .slice(1, -1)
      .split('|')
      .map((cell) => cell.trim()),
  );
  const yesOrNo = (value?: true): string => (value ? 'yes' : 'no');
  expect(rows).toEqual(
    installations.map((one) => [
      one.name,
      versions[one.release],
      one.words,
      yesOrNo(one.hasAdminServer),
      one.limits.map((limit) => limits[limit]).join('; ') || 'none',
    ]),
  );
});
