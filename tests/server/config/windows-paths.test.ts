import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseProperties } from '@/lib/base/properties';
import { windowsPathFaults } from '@/server/config/windows-paths';

const faultsIn = (text: string, existing = ['C:/', 'D:/']): string[] =>
  windowsPathFaults(text, 'win32', (file) => existing.includes(file));

test.each([
  ['dataDir=C:\\zk\\data', 'dataDir=C:/zk/data'],
  ['dataDir = D:\\tmp\\new\\', 'dataDir=D:/tmp/new/'],
  ['dataDir=C:\\users\\me', 'dataDir=C:/users/me'],
  ['dataDir=C\\:\\\\zk\\data', 'dataDir=C:/zk/data'],
  ['dataDir="C:\\zk\\my data"', 'dataDir=C:/zk/my data'],
  ['dataLogDir=..\\logs', 'dataLogDir=../logs'],
  ['dataDir=\\\\nas\\zk', 'dataDir=//nas/zk'],
  ['ssl.keyStore.location=C:\\证书\\zk.jks', 'ssl.keyStore.location=C:/证书/zk.jks'],
])('names the line of %s, and its correction', (line, correction) => {
  const faults = faultsIn(`# 单机\r\n\r\n${line}\r\n`);
  expect(faults.map((fault) => /^Line (\d+): .* Write (.*)$/.exec(fault)?.slice(1))).toEqual([
    ['3', correction],
  ]);
});

test.each([
  'dataDir=C:/zk/data',
  'dataDir=C:\\\\zk\\\\data',
  'dataDir=C\\:\\\\zk\\\\my\\ data',
  'dataDir=C:/Users/\\u5f20\\u4e09',
  'dataDir=C:/Users/张三',
  'dataDir=C:/Users/Jürgen/größe',
  'dataDir=C:/zk/\\\n  data',
  '#dataDir=C:\\zk\\data',
  'dataDir=C:\\zk\\data\ndataDir=C:/zk/data',
  'ssl.keyStore.password=C:\\secret',
])('accepts %j', (text) => {
  expect(faultsIn(text)).toEqual([]);
});

test('keeps a folder that a server has used under the garbled name, and the files of other systems', () => {
  expect(faultsIn('dataDir=C:\\zk\\data', ['C:zkdata'])).toEqual([]);
  expect(windowsPathFaults('dataDir=C:\\zk\\data', 'linux')).toEqual([]);
});

test('names a drive that does not exist', () => {
  expect(faultsIn('dataDir=E:/zk')).toEqual([
    expect.stringMatching(/^Line 1: .* the drive E:, which does not exist/),
  ]);
});

test('asks for UTF-8 if a Chinese path was saved in GBK', () => {
  const inGbk = Buffer.from('d5c5c8fd', 'hex').toString('latin1');
  expect(faultsIn(`dataDir=C:/Users/${inGbk}/zk`)).toEqual([
    expect.stringMatching(/^Line 1: .* Save it as UTF-8\.$/),
  ]);
});

test('any path that Explorer shows is refused, and its correction is read as that path', async () => {
  const name = fc.stringMatching(/^[a-zA-Z0-9张三._-]{1,4}( [a-z]{1,3})?$/);
  await fc.assert(
    fc.property(fc.array(name, { minLength: 1, maxLength: 4 }), (names) => {
      const [fault] = faultsIn(`dataDir=D:\\${names.join('\\')}\r\n`);
      const corrected = /Write (.*)$/.exec(fault!)![1]!;
      expect(faultsIn(corrected)).toEqual([]);
      expect(parseProperties(corrected).get('dataDir')).toBe(`D:/${names.join('/')}`);
    }),
  );
});
