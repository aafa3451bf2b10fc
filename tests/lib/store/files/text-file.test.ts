import { expect, test } from 'vitest';
import { fileText, foreignText } from '@/lib/base/file-text';
import { zooCfgText } from '@/lib/store/files/text-file';

const text = 'a=订单\r\nb=ä\n';
const bytes = (latin1: string) => Buffer.from(latin1, 'latin1');
const wide = (content: string) => Buffer.from(`\ufeff${content}`, 'utf16le');

test.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${text}`)],
  ['UTF-16LE', wide(text)],
  ['UTF-16BE', wide(text).swap16()],
])('every reader reads %s', (_, content) => {
  for (const decode of [fileText, foreignText, zooCfgText]) expect(decode(content)).toBe(text);
});

test.each([
  ['GBK', bytes('a\r\nb\rsecret\xb6\xa9\n'), 3, 'UTF-8'],
  ['a cut character before a line end', bytes('a\nb\xe8\nc'), 2, 'UTF-8'],
  ['a cut character at the end', bytes('a\nb\xe8'), 2, 'UTF-8'],
  ['Latin-1 after a real U+FFFD', bytes('\xef\xbf\xbd\n\xe4.'), 2, 'UTF-8'],
  ['GBK after a byte order mark', bytes('\xef\xbb\xbfa\n\xb6\xa9'), 2, 'UTF-8'],
  ['UTF-16 without a byte order mark', Buffer.from('secret', 'utf16le'), 1, 'UTF-8'],
  ['half of a surrogate pair', wide('a\n\ud800b'), 2, 'UTF-16LE'],
])('a file with %s is refused with its line', (_, content, line, name) => {
  expect(() => fileText(content)).toThrow(
    expect.objectContaining({ message: `line ${line}: the text is not ${name}; save the file as UTF-8` }),
  );
});

test('a comment in GBK does not change the rest of another program’s file', () => {
  expect(foreignText(bytes('// \xb6\xa9\npassword="\xc3\xa4"'))).toBe('// \ufffd\ufffd\npassword="ä"');
});

test('a zoo.cfg that is not UTF-8 is read as Java reads it', () => {
  expect(zooCfgText(bytes('# \x80\xb6\xa9\ndataDir=/\xe4'))).toBe('# \x80\xb6\xa9\ndataDir=/ä');
});
