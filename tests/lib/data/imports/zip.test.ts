import { gzipSync } from 'node:zlib';
import { strToU8, zipSync, type Zippable } from 'fflate';
import { expect, test } from 'vitest';
import { fileReadings } from '@/lib/data/imports/file-readings';
import { parseImport } from '@/lib/data/imports/parse';

const file = (files: Zippable) => Buffer.from(zipSync(files));
const pathsOf = async (zip: Buffer, keepTop = false) =>
  (await parseImport(zip, { keepTop })).nodes.map(({ path, data, isFolder }) =>
    isFolder ? `${path}/` : `${path} ${data?.toString()}`,
  );
const faultOf = (zip: Buffer): Promise<string> =>
  parseImport(zip).then(
    () => 'none',
    (error: Error) => error.message,
  );

const configuration = file({
  'conf/solrconfig.xml': strToU8('<config/>'),
  'conf/managed-schema': strToU8('<schema/>'),
  'conf/lang/stopwords_de.txt': strToU8('und'),
  'conf/velocity/': new Uint8Array(),
  'conf/.DS_Store': strToU8('x'),
  '__MACOSX/conf/._solrconfig.xml': strToU8('x'),
});

test('imports the files of a zip as znodes, with or without their top folder', async () => {
  const below = [
    '/solrconfig.xml <config/>',
    '/managed-schema <schema/>',
    '/lang/stopwords_de.txt und',
    '/velocity/',
  ];
  expect(await pathsOf(configuration)).toEqual(below);
  expect(await pathsOf(configuration, true)).toEqual(below.map((path) => `/conf${path}`));
  expect((await parseImport(configuration)).left).toEqual([
    { path: '/conf/.DS_Store', why: 'junk' },
    { path: '/__MACOSX/conf/._solrconfig.xml', why: 'junk' },
  ]);
  expect(await pathsOf(file({ 'a.txt': strToU8('1'), 'b/c.txt': strToU8('2') }))).toEqual([
    '/a.txt 1',
    '/b/c.txt 2',
  ]);
});

/** Returns the zip with a file name replaced by other bytes of the same length, and with its UTF-8 flag cleared. */
function renamed(zip: Buffer, from: Buffer, to: Buffer): Buffer {
  const copy = Buffer.from(zip);
  for (let at = copy.indexOf(from); at >= 0; at = copy.indexOf(from, at + 1)) {
    to.copy(copy, at);
    const isCentral = at >= 46 && copy.readUInt32LE(at - 46) === 0x02014b50;
    copy.writeUInt16LE(0, isCentral ? at - 38 : at - 24);
  }
  return copy;
}

test('reads unmarked file names as UTF-8 or in the named encoding, and refuses others', async () => {
  const zip = (name: string) => file({ [name]: strToU8('1') });
  const unmarked = (name: Buffer) =>
    renamed(file({ 'abcd.txt': strToU8('1'), 'größe.txt': strToU8('2') }), Buffer.from('abcd'), name);
  expect(await pathsOf(unmarked(Buffer.from('ßü')))).toEqual(['/ßü.txt 1', '/größe.txt 2']);
  expect(await pathsOf(zip('a\\b.txt'))).toEqual(['/b.txt 1']);
  // The last byte is that of a backslash.
  const windows = unmarked(Buffer.from('c5e4d55c', 'hex'));
  expect(await faultOf(windows)).toMatch('.txt is not UTF-8; set “encoding” to its encoding');
  expect(await parseImport(windows, { encoding: 'gbk' })).toMatchObject({
    encoding: 'gbk',
    nodes: [{ path: '/配誠.txt' }, { path: '/größe.txt' }],
  });
  const choice = await fileReadings(windows, 'zh-CN');
  expect(choice).toMatchObject({ of: 'names', isUtf8: false });
  expect(choice?.readings[0]).toEqual({ encoding: 'gbk', start: '配誠.txt' });
  expect(await fileReadings(zip('größe.txt'), 'zh-CN')).toBeNull();
});

test('rejects a zip that cannot be imported and gives the reason', async () => {
  expect(await faultOf(configuration.subarray(0, 200))).toMatch('it is not a readable zip file');
  const damaged = file({ 'a.txt': [strToU8('hello'), { level: 0 }] });
  damaged[damaged.indexOf('hello')] = 0;
  expect(await faultOf(damaged)).toMatch('a.txt is damaged');
  const encrypted = file({ 'a.txt': strToU8('hello') });
  encrypted.writeUInt16LE(1, encrypted.indexOf(Buffer.from([0x50, 0x4b, 1, 2])) + 8);
  expect(await faultOf(encrypted)).toMatch('a.txt is encrypted');
  expect(await faultOf(file({ '.DS_Store': strToU8('x') }))).toMatch('it has no files');
  expect(await faultOf(file({ 'a/../../b': strToU8('x'), c: strToU8('x') }))).toMatch('is not a valid path');
  expect(
    await faultOf(file({ '[Content_Types].xml': strToU8('x'), 'xl/workbook.xml': strToU8('x') })),
  ).toMatch('save it as CSV UTF-8');
  expect(
    await faultOf(file({ mimetype: strToU8('x'), 'content.xml': strToU8('x'), 'styles.xml': strToU8('x') })),
  ).toMatch('it is a LibreOffice file; save it as CSV');
  const tar = Buffer.alloc(1024);
  tar.write('a.txt');
  tar.write('ustar', 257);
  for (const packed of [tar, gzipSync(tar), Buffer.from('377abcaf271c', 'hex')])
    expect(await faultOf(packed)).toMatch(
      'it is an unsupported archive; unpack it, and pack the files as a zip',
    );
  expect(await faultOf(Buffer.from('d0cf11e0a1b11ae1', 'hex'))).toMatch('an Excel or Word file');
  expect(await faultOf(Buffer.from('ZKSN\0\0\0\x02'))).toMatch('a snapshot of a ZooKeeper server');
  const huge = file({ big: strToU8('x') });
  huge.writeUInt32LE(136_314_880, huge.indexOf(Buffer.from([0x50, 0x4b, 1, 2])) + 24);
  expect(await faultOf(huge)).toMatch(
    'it has 136314880 bytes when decompressed, and at most 134217728 can be imported',
  );
});
