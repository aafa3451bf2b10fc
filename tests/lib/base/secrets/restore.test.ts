import { expect, test } from 'vitest';
import { findSecrets } from '@/lib/base/secrets/find';
import { hideSecrets } from '@/lib/base/secrets/hide';
import { restoreSecrets } from '@/lib/base/secrets/restore';
import { Random } from '../../../sim/random';
import { valuesWithSecrets } from './samples';

const path = '/config/app';

function numbered(template: string): string {
  let count = 0;
  return template.replaceAll('§', () => `Zq7x${(count += 1)}w`);
}

test.each(valuesWithSecrets)('gives the secrets back to %j', (template) => {
  const value = numbered(template);
  expect(restoreSecrets(hideSecrets(value, path), value, path)).toEqual({ text: value });
  expect(restoreSecrets(hideSecrets(value, path), '', path)).toHaveProperty('unclear');
});

const list = '[{"host":"a","password":"A"},{"host":"b","password":"B"}]';

test.each([
  ['n=1\npassword=A', 'password=…\nn=2\nnote=wait…', 'password=A\nn=2\nnote=wait…'],
  ['n=1\npassword=A', 'n=1\npassword=B', 'n=1\npassword=B'],
  ['n=1\npassword=A', 'n=2\npassword=...', 'n=2\npassword=A'],
  ['{"password":"A","n":1}', '{\n "n": 2,\n "password": "\\u2026"\n}', '{\n "n": 2,\n "password": "A"\n}'],
  ['{"password":1234,"n":1}', '{"password":"…","n":2}', '{"password":1234,"n":2}'],
  ['a=x://u:A@a\nb=x://u:B@b', 'b=x://u:…@b2\na=x://u:…@a2', 'b=x://u:B@b2\na=x://u:A@a2'],
  [list, '[{"host":"a","password":"…"},{"host":"c","password":"…"}]', list.replace('"b"', '"c"')],
  ['title=a', 'title=Loading…', 'title=Loading…'],
  ['a', '…', '…'],
])('over %j, %j is written as %j', (current, edited, text) => {
  expect(restoreSecrets(edited, current, path)).toEqual({ text });
});

test.each([
  ['password=A', 'password=…2'],
  ['password=A', 'pin=…'],
  ['password=A\ntitle=Wait…', 'pin=…'],
  ['password=A', 'secret=…'],
  ['password=A', '…'],
  ['password=A', 'password=…\npassword=…'],
  ['{"password":"a\\"b"}', 'password: …'],
  ['secret: |\n  a\nn: 1', '    secret: …\n    n: 1'],
  [list, '[{"host":"b","password":"…"}]'],
  [list, '[{"host":"b","password":"…"},{"host":"a","password":"…"}]'],
  ['', '…'],
])('over %j, %j is refused', (current, edited) => {
  expect(restoreSecrets(edited, current, path)).toHaveProperty('unclear');
});

test('after any edit, no placeholder is in the place of a secret, and no secret is outside of one', () => {
  const random = new Random(3);
  let kept = 0;
  for (let round = 0; round < 5_000; round += 1) {
    const value = numbered(random.pick(valuesWithSecrets));
    const shown = hideSecrets(value, path);
    const at = random.int(0, shown.length);
    const typed = random.pick(['', 'x', '\n', '"', ' ', '=', ',', '…', shown]);
    const edited = shown.slice(0, at) + typed + shown.slice(at + random.int(0, 6));
    const result = restoreSecrets(edited, value, path);
    if ('unclear' in result) continue;
    const { text } = result;
    kept += Number(text !== edited);
    expect(
      findSecrets(text, path)
        .map(({ from, to }) => text.slice(from, to))
        .join(),
      edited,
    ).not.toContain('…');
    expect(hideSecrets(text, path), edited).not.toContain('Zq7x');
    const isDropped = (text.match(/Zq7x/g)?.length ?? 0) < value.match(/Zq7x/g)!.length;
    if (!typed.includes('…')) expect(isDropped && text.includes('…'), edited).toBe(false);
  }
  expect(kept).toBeGreaterThan(1_000);
});
