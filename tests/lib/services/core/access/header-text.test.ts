import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { textOfHeader } from '@/lib/services/core/access/header-text';

/** Encodes text the way the bytes of an HTTP header arrive. */
const raw = (text: string, charset: BufferEncoding = 'utf8') => Buffer.from(text, charset).toString('latin1');

test.each([
  ['UTF-8', raw('张三'), '张三'],
  ['UTF-8 with a literal percent-escape', raw('Zoë 100%25'), 'Zoë 100%25'],
  ['Latin-1', raw('José Müller', 'latin1'), 'José Müller'],
  ['GBK', '\xd5\xc5\xc8\xfd', '张三'],
  ['percent-escapes', '%E5%BC%A0%E4%B8%89', '张三'],
  ['percent-escapes of a form', 'Zo%C3%AB+M%C3%BCller', 'Zoë Müller'],
  ['percent-escapes with a plus', 'ops+zoo%20%40%20example.com', 'ops+zoo @ example.com'],
  ['an escaped address', 'operator%40example.com', 'operator@example.com'],
  ['encoded words, quoted', '=?utf-8?q?Zo=C3=AB_M=C3=BCller?=', 'Zoë Müller'],
  ['encoded words, base64', `=?UTF-8?B?${Buffer.from('张三').toString('base64')}?= (ops)`, '张三 (ops)'],
  ['encoded words that end within a character', '=?utf-8?Q?Zo=C3?= =?utf-8?Q?=AB?=', 'Zoë'],
  ['encoded words in another charset', '=?iso-8859-1?Q?Jos=E9?=', 'José'],
])('decodes a name in %s', (_, header, name) => {
  expect(textOfHeader(header)).toBe(name);
});

test.each([
  'operator',
  'DOMAIN\\operator',
  'ops+zoo@example.com',
  '100%',
  '50% more',
  '%zz',
  '%E5%BC',
  // No encoder produces these. Decoding them would let one name pass for another.
  '%61dmin',
  '=?utf-8?q?admin?=',
  '=?klingon?q?=E9?=',
  '=?utf-8?q?=E9?=',
])('leaves %s unchanged', (name) => {
  expect(textOfHeader(name)).toBe(name);
});

test('any non-ASCII name round-trips as UTF-8 or percent-encoded UTF-8', async () => {
  const name = fc.string({ unit: 'grapheme', minLength: 1 }).filter((text) => /[^\x20-\x7e]/.test(text));
  await fc.assert(fc.property(name, (text) => void expect(textOfHeader(raw(text))).toBe(text)));
  await fc.assert(
    fc.property(name, (text) => void expect(textOfHeader(encodeURIComponent(text))).toBe(text)),
  );
});
