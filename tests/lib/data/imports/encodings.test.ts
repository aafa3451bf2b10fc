import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { fileReadings } from '@/lib/data/imports/file-readings';
import { parseImport, type ParseOptions } from '@/lib/data/imports/parse';
import { toLegacy } from '../../../support/legacy-encodings';

/** A file is UTF-8, or what its byte order mark or the user says. */

const gbk = (text: string): Buffer => toLegacy(text, 'gbk');
const read = (file: Buffer, options: ParseOptions = {}): Promise<string> =>
  parseImport(file, options).then(
    ({ nodes, encoding }) => `${encoding}: ${nodes.map(({ path, data }) => `${path}=${data}`).join(' ')}`,
    (error: Error) => error.message,
  );

test.each([
  ['a.properties', 'A=1\r\nB=配置誠'],
  ['a.yml', 'A: 1\nB: "配置誠"'],
  ['.env', 'A=1\rB="配置誠"'],
  ['a.json', '{"A": 1,\n"B": "配置誠"}'],
  ['a.csv', '/A,1\r\n/B,配置誠'],
  ['zkui.txt', '/=A=1\n/=B=配置誠'],
])('%s in GBK is refused until its encoding is named', async (name, text) => {
  for (const file of [gbk(text), gzipSync(gbk(text))]) {
    expect(await read(file, { name })).toMatch(
      'line 2: it is not UTF-8 text; set “encoding” to its encoding',
    );
    expect(await read(file, { name, encoding: 'gbk' })).toBe('gbk: /A=1 /B=配置誠');
  }
  expect((await parseImport(gbk(text), { name, encoding: 'gbk' })).nodes[1]?.isText).toBe(true);
  const [stored] = (await parseImport(gbk(text), { name, encoding: 'gbk', asItIs: true })).nodes;
  expect(stored).toEqual({ path: `/${name}`, data: gbk(text), acl: null });
});

test('a byte order mark overrides the named encoding', async () => {
  expect(await read(Buffer.from('\ufeffa=北京'), { encoding: 'gbk' })).toBe('utf-8: /a=北京');
  expect(await read(Buffer.from('\ufeffa=北京', 'utf16le'), { encoding: 'gbk' })).toBe('utf-16le: /a=北京');
  expect(await read(Buffer.concat([Buffer.from('\ufeffa=1\n'), gbk('b=北京')]), { encoding: 'gbk' })).toMatch(
    'line 2: it is not UTF-8 text, although its byte order mark says so',
  );
});

test('UTF-16 without a byte order mark needs its name, and a wrong name is refused with the line', async () => {
  const wide = Buffer.from('a=1', 'utf16le');
  expect(await read(wide, { encodingOption: '--encoding' })).toMatch('not UTF-8 text; set --encoding');
  expect(await read(wide, { encoding: 'utf-16le' })).toMatch('/a=1');
  expect(await read(Buffer.from('a=1\n\nb=中\n'), { encoding: 'gbk' })).toMatch('line 3: it is not GBK text');
  expect(await read(gbk('{"format":"zoodeck","root":"/配置"}\n{}'), { encoding: 'gbk' })).toMatch(
    'it is a backup or a plan, which must be UTF-8',
  );
});

test('there is a choice for every text that is not ASCII and has no byte order mark', async () => {
  const first = async (file: Buffer) => {
    const found = await fileReadings(file, 'zh-CN');
    return found && [found.isUtf8, found.readings[0]?.encoding, found.readings[0]?.start];
  };
  const long = `${'a=1\n'.repeat(70_000)}${'b=北京\n'.repeat(40_000)}`;
  expect(await first(gzipSync(gbk(long)))).toEqual([false, 'gbk', 'b=北京']);
  expect(await first(Buffer.from(long))).toEqual([true, 'utf-8', 'b=北京']);
  expect(await first(Buffer.from('a=1', 'utf16le'))).toEqual([false, 'utf-16le', 'a=1']);
  const backup = '{"format":"zoodeck","root":"/配置"}\n';
  for (const text of ['a=1', '\ufeffa=北京', '%PDF-é', backup])
    expect(await first(Buffer.from(text)), text).toBeNull();
});
