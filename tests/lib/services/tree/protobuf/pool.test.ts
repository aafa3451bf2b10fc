import { expect, test } from 'vitest';
import { protoErrorText } from '@/lib/data/protobuf/file-error';
import { makePool } from '@/lib/data/protobuf/pool';
import type { ProtoFile } from '@/lib/data/protobuf/read-file';
import { openSchemas, schemaOf } from '@/lib/data/values/proto/schemas';
import {
  aloneSet,
  moneyProto,
  orderBytes,
  ordersProto,
  textFile,
  wholeSet,
} from '../../../../support/protobuf';

/** Protobuf schema files in the various forms that users save them. */

const money = textFile('money.proto', moneyProto);
const orders = textFile('orders.proto', ordersProto);

function read(files: readonly ProtoFile[]): string | null | undefined {
  return schemaOf(openSchemas(makePool(files).set), 'shop.v1.Order')?.read(orderBytes);
}
const faultsOf = (files: readonly ProtoFile[]): string[] => makePool(files).faults.map(protoErrorText);

const expected = read([orders, money]);
const encoded = (text: string, encoding: BufferEncoding, mark: readonly number[] = []): Uint8Array =>
  new Uint8Array(Buffer.concat([Buffer.from(mark), Buffer.from(text, encoding)]));

test.each<[string, readonly ProtoFile[]]>([
  ['texts in any order', [money, orders]],
  ['Windows line endings', [money, textFile('orders.proto', ordersProto.replaceAll('\n', '\r\n'))]],
  ['classic Mac line endings', [money, textFile('orders.proto', ordersProto.replaceAll('\n', '\r'))]],
  ['a byte order mark', [money, textFile('orders.proto', `\uFEFF${ordersProto}`)]],
  ['UTF-16', [money, { name: 'orders.proto', bytes: encoded(ordersProto, 'utf16le', [0xff, 0xfe]) }]],
  [
    'a comment in Latin-1',
    [money, { name: 'orders.proto', bytes: encoded(`// für ${ordersProto}`, 'latin1') }],
  ],
  ['text under another name', [money, textFile('orders.txt', ordersProto)]],
  ['a set with its imports', [wholeSet]],
  ['a set without its imports plus the imported file', [aloneSet, money]],
  ['the same messages twice', [wholeSet, { ...wholeSet, name: 'copy.desc' }]],
])('reads the same messages from %s', (_, files) => {
  expect(expected).toContain('"order_id": "A-17"');
  expect(read(files)).toBe(expected);
  expect(faultsOf(files)).toEqual([]);
});

test.each<[string, readonly ProtoFile[], string]>([
  [
    'a syntax error',
    [textFile('a.proto', 'syntax = "proto3";\r\nmessage A {\r\n  int32 a = ;\r\n}')],
    "a.proto, line 3: illegal id ';'",
  ],
  [
    'a duplicate field number',
    [textFile('a.proto', 'syntax = "proto3";\nmessage A {\n  int32 a = 1;\n  int32 b = 1;\n}\n')],
    'a.proto, line 4: duplicate id 1 in Type A',
  ],
  [
    'a missing import',
    [orders],
    'orders.proto, line 21: common.Money is not defined. Add the files that it imports: common/money.proto',
  ],
  [
    'a set without its imports',
    [aloneSet],
    'alone.desc: orders.proto needs shop.common.Money, which is not defined. Write the set with --include_imports, or add the missing file',
  ],
  [
    'a conflicting message definition',
    [money, textFile('b.proto', 'package shop.common; message Money {}')],
    'b.proto: shop.common.Money is defined in money.proto too',
  ],
  [
    'an unrecognized format',
    [{ name: 'a.desc', bytes: orderBytes }],
    'a.desc: it is neither a .proto text nor a descriptor set that protoc writes with --descriptor_set_out',
  ],
  ['an empty file', [textFile('a.proto', '')], 'a.proto: it defines no message'],
])('reports %s with the file name and reason, and still loads other files', (_, files, fault) => {
  expect(faultsOf(files)).toEqual([fault]);
  const fine = textFile('fine.proto', 'syntax = "proto3"; message Fine { string a = 1; }');
  expect(makePool([...files, fine]).messages.get('fine.proto')).toEqual(['Fine']);
});

test.each([
  [
    'a message with too many fields',
    `message A {${'\n optional int32 a = 1;'.repeat(5_000)}}`,
    'a.proto, line 1002: a message has more than 1000 fields',
  ],
  ['unterminated comments', '/* '.repeat(300_000), 'a.proto, line 1: illegal comment'],
  ['deeply nested messages', 'message A { '.repeat(80_000), 'a.proto: max depth exceeded'],
])('rejects %s at once', (_, text, fault) => {
  expect(faultsOf([textFile('a.proto', text)])).toEqual([fault]);
});

test('rejects a descriptor set of half a million empty messages', () => {
  const bytes = new Uint8Array(2_000_000).map((_, index) => [10, 2, 34, 0][index % 4]!);
  expect(faultsOf([{ name: 'a.desc', bytes }])[0]).toMatch(/^a.desc: it is neither/);
});
