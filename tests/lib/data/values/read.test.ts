import { deflateSync, gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { readValueWithZstd } from '@/lib/data/parser-process/zstd';
import { encodeText, toBase64 } from '@/lib/data/values/bytes';
import { encoderOf, readValue } from '@/lib/data/values/read';
import { packerOf } from '@/lib/data/values/unpack';
import { encodeAs } from '@/lib/data/values/encode-text';
import type { Encoding } from '@/lib/base/encodings';

const hex = (digits: string): Uint8Array => Uint8Array.from(Buffer.from(digits.replace(/\s/g, ''), 'hex'));
const plain = (bytes: Uint8Array): Uint8Array => new Uint8Array(bytes);

async function read(bytes: Uint8Array, path = '') {
  const { layers, form, text } = await readValue(bytes, { path });
  return { layers: layers.map(({ packing }) => packing).join(' '), form, text };
}

const fox = 'The quick brown fox jumps. The quick brown fox jumps again, and the quick brown fox rests.';
const lz4 = `04224d186440a738000000ff0c54686520717569636b2062726f776e20666f78206a756d70732e201b0006df2061
  6761696e2c20616e6420742500006072657374732e00000000f520fdf7`;
const zstd = `28b52ffd0458c50100e40254686520717569636b2062726f776e20666f78206a756d70732e2020616761696e2c
  20616e64207472657374732e020048257f5fe618560e019a`;
/** Decodes to `abcabcabcabcabcabc`: three literal letters, then two copies with offset 3. */
const snappyBlock = '12 08 616263 15 03 09 03';

/** The end of a Curator queue item, starting at the last byte of its length. */
const queued = (item: Buffer) => [Uint8Array.of(item.length), item, Uint8Array.of(2)];

describe('unpacking values', () => {
  test.each([
    ['lz4', hex(lz4), fox],
    ['zstd', hex(zstd), fox],
    ['snappy', hex(snappyBlock), 'abcabcabcabcabcabc'],
    ['snappy', hex(`ff060000734e61507059 00 0d0000 00000000 ${snappyBlock}`), 'abcabcabcabcabcabc'],
    ['snappy', hex(`82534e4150505900 00000001 00000001 00000009 ${snappyBlock}`), 'abcabcabcabcabcabc'],
    ['lz4', hex('4c5a34426c6f636b 16 05000000 05000000 00000000 68656c6c6f'), 'hello'],
    ['gzip gzip', plain(gzipSync(gzipSync(fox))), fox],
    ['base64 zlib', encodeText(deflateSync(fox).toString('base64')), fox],
    ['gzip base64', plain(gzipSync(toBase64(encodeText(fox)))), fox],
    ['java', hex('aced0005 74000c 61c08062eda0bdedb880c3a9'), 'a\0b😀é'],
    ['queue gzip', Buffer.concat([hex('00010001 01 000000'), ...queued(gzipSync(fox))]), fox],
  ])('unpacks %s', async (layers, bytes, text) => {
    expect(await readValueWithZstd(bytes)).toMatchObject({
      layers: layers.split(' ').map((packing) => ({ packing })),
    });
    const { inner } = await readValueWithZstd(bytes);
    expect(Buffer.from(inner).toString()).toBe(text);
  });

  test('repacks a value byte for byte, with its original settings and header', async () => {
    const named = gzipSync(fox, { level: 9 });
    named.set([1, 2, 3, 4], 4);
    for (const packed of [
      gzipSync(fox),
      named,
      deflateSync(fox, { level: 1 }),
      gzipSync(deflateSync(fox)),
      Buffer.from(gzipSync(fox).toString('base64')),
      Buffer.from('aced000574000c61c08062eda0bdedb880c3a9', 'hex'),
      Buffer.from('0001000101000000027b7d02', 'hex'),
    ]) {
      const value = await readValue(plain(packed));
      const pack = packerOf(value)!;
      expect(Buffer.from(pack(value.inner)).equals(packed)).toBe(true);
      const again = await readValue(pack(encodeText('another text')));
      expect(again.layers.map(({ packing }) => packing)).toEqual(value.layers.map(({ packing }) => packing));
      expect(again.text).toBe('another text');
    }
  });

  test('a value that cannot be repacked identically is read-only', async () => {
    expect(packerOf(await readValue(hex(lz4)))).toBeNull();
    // One stored block, where zlib would have used its own codes.
    const stored = deflateSync(fox, { level: 0 });
    expect(packerOf(await readValue(plain(stored)))).toBeNull();
  });

  test('Base64 of a damaged gzip file stays text', async () => {
    const text = gzipSync(fox).subarray(0, 42).toString('base64');
    const value = await readValue(encodeText(text));
    expect(value).toMatchObject({ layers: [], stuck: null, form: 'utf-8', text });
  });

  test('plain words that happen to be valid Base64 are not decoded', async () => {
    expect(await read(encodeText('abcdefghijklmnop'))).toMatchObject({
      layers: '',
      text: 'abcdefghijklmnop',
    });
    expect(await read(encodeText('aGk='))).toMatchObject({ layers: '' });
  });
});

describe('text', () => {
  const texts: readonly (readonly [Encoding, string])[] = [
    ['gb18030', '系统维护'],
    ['gb18030', 'jdbc.url=本地数据库，请勿修改\n'],
    ['gb18030', '# 登录密码错乱'],
    ['gb18030', 'spring.city=深圳'],
    ['windows-1252', '# Änderung der Äpfel'],
    ['windows-1252', '# © ACME®, 20 m², no\u00a0break'],
    ['windows-1252', 'Größe der Bücher\n'.repeat(9)],
    ['big5', '系統維護中，請稍後再試'],
    ['shift_jis', 'メンテナンス中です'],
    ['euc-jp', 'メンテナンス中です'],
    ['euc-kr', '시스템 점검 중입니다'],
    ['windows-1252', 'Grüße aus Köln, à bientôt'],
    ['windows-1251', 'Сервер на обслуживании'],
    ['utf-16le', 'name=orders'],
    ['utf-16be', 'name=orders'],
    ['utf-16le', '\ufeff系统维护'],
  ];
  test.each(texts)('reads %s only if it is declared or chosen: %s', async (encoding, text) => {
    const bytes = encodeAs(text, encoding)!;
    expect((await readValue(bytes)).form).not.toBe(encoding);
    const value = await readValue(bytes, { encoding });
    expect(value).toMatchObject({ form: encoding, text, isUndecoded: false });
    expect(encoderOf(value)!(text)).toEqual(bytes);
    expect(await readValue(bytes, { form: encoding })).toMatchObject({ text });
  });

  test('one repeated byte is not treated as text', async () => {
    for (const byte of [0x80, 0xb5, 0xe4, 0xfe])
      expect((await readValue(new Uint8Array(70_000).fill(byte))).form).toBeNull();
  });

  test('bytes that are valid in two encodings are read in the declared one', async () => {
    expect((await readValue(hex('cfb5cdb3'))).text).toBe('ϵͳ');
    expect((await readValue(hex('cfb5cdb3'), { encoding: 'gbk' })).text).toBe('系统');
  });

  test('a value that is not valid in its encoding is never written as text', async () => {
    const bytes = encodeAs('spring.application.title=订单', 'gbk')!;
    for (const options of [{}, { form: 'escaped' }, { form: 'utf-8' }, { encoding: 'utf-16le' }] as const) {
      const value = await readValue(bytes, options);
      expect([value.isUndecoded, encoderOf(value)]).toEqual([true, null]);
    }
  });

  test('shows a few raw bytes as escapes and writes the same bytes back', async () => {
    const bytes = Uint8Array.of(...encodeText('hash of the part: '), 0x80, 0x00, 0xff, ...encodeText('\nüx'));
    const value = await readValue(bytes);
    expect(value).toMatchObject({ form: 'escaped', text: 'hash of the part: \\x80\\x00\\xff\nüx' });
    expect(encoderOf(value)).toBeNull();
    const valid = encodeText('hash of the part: \0\nüx');
    const kept = await readValue(valid);
    expect(encoderOf(kept)!(kept.text!)).toEqual(valid);
    for (const text of ['up', '{"a":1}', '10.0.0.1:9000'])
      for (const fill of [1, 64]) {
        const buffer = Uint8Array.of(...encodeText(text), ...new Uint8Array(fill));
        const kept = { form: 'escaped', text: text + '\\x00'.repeat(fill) };
        expect(await readValue(buffer)).toMatchObject(kept);
      }
    const own = await readValue(Uint8Array.of(...encodeText('a text with \\x80 in it'), 0x01));
    expect(encoderOf(own)).toBeNull();
  });
});

describe('binary forms', () => {
  test.each([
    ['0000002a', '42'],
    ['fffffffffffffffe', '-2'],
    ['0000019b4af3a480', '1766489040000'],
  ])('decodes a Curator number: %s', async (digits, text) => {
    const value = await readValue(hex(digits));
    expect(value).toMatchObject({ form: 'number', text });
    const encode = encoderOf(value)!;
    expect(encode('7')).toHaveLength(digits.length / 2);
    expect([encode('x'), encode('9'.repeat(20))]).toEqual([null, null]);
  });

  test.each([
    [
      '/hbase/meta-region-server',
      '0a0b0a026833109 47d180110001803',
      { server: { host_name: 'h3' }, state: 'OPEN' },
    ],
    ['/hbase-secure/table/t', '0801', { state: 'DISABLED' }],
    ['/hbase/running', '0a0474657374', { start_date: 'test' }],
    ['/elsewhere', '0a0474657374', { 1: 'test' }],
  ])('decodes an HBase value at %s', async (path, digits, wanted) => {
    const { form, text } = await read(hex(`ff00000003 616263 50425546 ${digits}`), path);
    expect(form).toBe('hbase');
    expect(JSON.parse(text!)).toMatchObject(wanted);
  });

  test('decodes the active node of HDFS and YARN', async () => {
    const name = '0a0263311 2036e6e311a026831 20d43e 28d33f';
    expect(JSON.parse((await read(hex(name))).text!)).toEqual({
      nameserviceId: 'c1',
      namenodeId: 'nn1',
      hostname: 'h1',
      port: 8020,
      zkfcPort: 8147,
    });
    const manager = await read(hex('0a02633112 03726d31'), '/yarn-leader-election/c1/ActiveBreadCrumb');
    expect(JSON.parse(manager.text!)).toEqual({ clusterId: 'c1', rmId: 'rm1' });
  });

  test('decodes unknown protobuf by field number', async () => {
    const { form, text } = await read(hex('08011207 6f7264657273 21 1a04 0a026869 1a04 0a026869'));
    expect(form).toBe('protobuf');
    expect(JSON.parse(text!)).toEqual({ 1: 1, 2: 'orders!', 3: [{ 1: 'hi' }, { 1: 'hi' }] });
  });

  test('decodes MessagePack', async () => {
    const { form, text } = await read(
      hex('84 a4686f7374 a161 a4706f7274 cd0850 a2696e 93 c0c3ff a26174 d6ff 694a7bd0'),
    );
    expect(form).toBe('messagepack');
    expect(JSON.parse(text!)).toEqual({
      host: 'a',
      port: 2128,
      in: [null, true, -1],
      at: '2025-12-23T11:24:00.000Z',
    });
  });

  test('decodes Avro with an embedded schema, plain or deflated', async () => {
    const schema = {
      type: 'record',
      name: 'Job',
      namespace: 'a.b',
      fields: [
        { name: 'id', type: 'long' },
        { name: 'next', type: ['null', 'Job'] },
        { name: 'tags', type: { type: 'array', items: 'string' } },
        { name: 'state', type: { type: 'enum', name: 'State', symbols: ['ON', 'OFF'] } },
      ],
    };
    const short = (text: string) => [2 * text.length, ...encodeText(text)];
    const json = JSON.stringify(schema);
    const length = [((2 * json.length) & 127) | 128, (2 * json.length) >> 7];
    // A record with id 21 that contains a record with id -1, followed by the tags and state of the inner and then the
    // outer record.
    const record = [42, 2, 1, 0, 0, 2, 2, ...short('x'), 0, 0];
    const mark = Array.from({ length: 16 }, (_, index) => index);
    for (const codec of ['null', 'deflate']) {
      const block = codec === 'null' ? record : [...deflateSync(Uint8Array.from(record)).subarray(2, -4)];
      const about = [
        4,
        ...short('avro.codec'),
        ...short(codec),
        ...short('avro.schema'),
        ...length,
        ...encodeText(json),
        0,
      ];
      const file = [0x4f, 0x62, 0x6a, 1, ...about, ...mark, 2, 2 * block.length, ...block, ...mark];
      const { form, text } = await read(Uint8Array.from(file));
      expect(form).toBe('avro');
      const next = { id: -1, next: null, tags: [], state: 'OFF' };
      expect(JSON.parse(text!)).toEqual({ id: 21, next, tags: ['x'], state: 'ON' });
    }
  });

  const boxed =
    '0005737200116a6176612e6c616e672e496e746567657212e2a0a4f781873802000149000576616c7565787200106a6176612e6c616e672e4e756d62657286ac951d0b94e08b0200007870';
  const objects = {
    int: `aced${boxed}0000002a`,
    date: 'aced00057372000e6a6176612e7574696c2e44617465686a81014b597419030000787077080000019b4af3a48078',
    map: 'aced0005737200176a6176612e7574696c2e4c696e6b6564486173684d617034c04e5c106cc0fb0200015a000b6163636573734f72646572787200116a6176612e7574696c2e486173684d61700507dac1c31660d103000246000a6c6f6164466163746f724900097468726573686f6c6478703f4000000000000c770800000010000000037400046e616d657400066f726465727374000473697a65737200116a6176612e6c616e672e496e746567657212e2a0a4f781873802000149000576616c7565787200106a6176612e6c616e672e4e756d62657286ac951d0b94e08b0200007870000000037400026f6e737200116a6176612e6c616e672e426f6f6c65616ecd207280d59cfaee0200015a000576616c75657870017800',
    node: 'aced00057372000647244e6f64650000000000000001020007490004706f72745a000275704c0004686f73747400124c6a6176612f6c616e672f537472696e673b4c00046d6f64657400084c47244d6f64653b4c000473656c667400084c47244e6f64653b4c0004746167737400104c6a6176612f7574696c2f4c6973743b5b000574696d65737400025b4a787000001f9001740009612e6578616d706c657e72000647244d6f646500000000000000001200007872000e6a6176612e6c616e672e456e756d00000000000000001200007870740004534c4f5771007e0006737200136a6176612e7574696c2e41727261794c6973747881d21d99c7619d03000149000473697a65787000000002770400000002740001787400017978757200025b4a782004b512b1759302000078700000000200000000000000010000000000000002',
    bytes:
      'aced0005737200136a6176612e7574696c2e41727261794c6973747881d21d99c7619d03000149000473697a65787000000002770400000002757200025b42acf317f8060854e002000078700000000201027400017878',
    // A string follows a class, and a later item refers back to it by its handle.
    classes:
      'aced0005757200135b4c6a6176612e6c616e672e4f626a6563743b90ce589f1073296c020000787000000003767200106a6176612e6c616e672e537472696e67a0f0a4387a3bb34202000078707400017871007e0004',
    // The segment locks are omitted. Java writes them only for older releases and does not read them.
    concurrent:
      'aced0005737200266a6176612e7574696c2e636f6e63757272656e742e436f6e63757272656e74486173684d61706499de129d87293d03000349000b7365676d656e744d61736b49000c7365676d656e7453686966745b00087365676d656e74737400315b4c6a6176612f7574696c2f636f6e63757272656e742f436f6e63757272656e74486173684d6170245365676d656e743b78700000000f0000001c707400016174000178707078',
  };
  test.each([
    ['int', 42],
    ['bytes', ['0x0102', 'x']],
    ['classes', ['class java.lang.String', 'x', 'x']],
    ['concurrent', { a: 'x' }],
    ['date', '2025-12-23T11:24:00.000Z'],
    ['map', { name: 'orders', size: 3, on: true }],
    [
      'node',
      {
        class: 'G$Node',
        port: 8080,
        up: true,
        host: 'a.example',
        mode: 'SLOW',
        self: '(the G$Node above)',
        tags: ['x', 'y'],
        times: [1, 2],
      },
    ],
  ] as const)('decodes a serialized Java object: %s', async (name, wanted) => {
    const { form, text } = await read(hex(objects[name]));
    expect(form).toBe('javaObject');
    expect(JSON.parse(text!)).toEqual(wanted);
  });
});
