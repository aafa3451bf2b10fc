import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';

// docs/features.md links each feature to a test that demonstrates it. Every linked test must exist with that title.
const folder = path.resolve(import.meta.dirname, '../../docs');
const text = readFileSync(path.join(folder, 'features.md'), 'utf8');

/** `[key]: ../tests/file.test.ts "title"`. The formatter uses single quotes if the title contains double quotes. */
const definitions = new Map(
  [...text.matchAll(/^\[([^\]]+)\]: (\S+) ["'](.*)["']$/gm)].map(
    ([, key, file, title]) => [key!, { file: path.resolve(folder, file!), title: title! }] as const,
  ),
);
const rows = [...text.matchAll(/^\| (.*) \|$/gm)]
  .map(([, row]) => row!.split('|').map((cell) => cell.trim()))
  .filter(([first]) => first !== '' && !/^-+$/.test(first!));
const references = [...text.matchAll(/\]\[([^\]]+)\]/g)].map(([, key]) => key!);

test('each feature links to a test for both servers, or is marked as missing or not tested', () => {
  expect(rows.length).toBeGreaterThan(40);
  const cell = /^\[[^\]]+\]\[[^\]]+\]$|^no$|^not tested$/;
  const loose = rows.filter(([, own, apache]) => !cell.test(own ?? '') || !cell.test(apache ?? ''));
  expect(loose).toEqual([]);
});

test('each link points to a test file that contains a test with that title', () => {
  expect([...new Set(references)].sort()).toEqual([...definitions.keys()].sort());
  const wrong = [...definitions].filter(([, { file, title }]) => {
    if (!/\.test\.tsx?$/.test(file) || !existsSync(file)) return true;
    return !["'", '`'].some((quote) => readFileSync(file, 'utf8').includes(`${quote}${title}${quote}`));
  });
  expect(wrong.map(([key]) => key)).toEqual([]);
});
