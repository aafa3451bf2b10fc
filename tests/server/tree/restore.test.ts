import { crc32 } from 'node:zlib';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { crcOfBytes, crcOfInt, crcOfText } from '@/server/tree/crc32';
import { DataTree } from '@/server/tree/data-tree';
import { column } from '@/server/tree/node-store';
import { NodeCrcs, TreeRestore } from '@/server/tree/tree-snapshot';

test('the CRC is zlib’s, over any text, bytes and int', () => {
  const texts = fc.oneof(fc.string({ maxLength: 300, size: 'max' }), fc.string({ unit: 'binary' }));
  fc.assert(
    fc.property(
      texts,
      fc.uint8Array({ minLength: 3, maxLength: 400, size: 'max' }),
      fc.nat(3),
      fc.integer(),
      (text, bytes, from, int) => {
        const whole = Buffer.concat([Buffer.from(text), bytes.subarray(from), Buffer.alloc(4)]);
        whole.writeInt32BE(int, whole.length - 4);
        const state = crcOfInt(crcOfBytes(crcOfText(-1, text), bytes, from, bytes.length), int);
        expect(~state >>> 0).toBe(crc32(whole));
      },
    ),
    { numRuns: 500 },
  );
});

/** Some are children of the znode right before them, which is not in the index yet. */
const paths = [''];
for (let index = 0; index < 1_500; index += 1)
  paths.push(`${paths[index % 200 === 0 ? index : index >> 3]}/ü${index}`);
const dataOf = (index: number): Buffer | null =>
  index % 7 === 0 ? null : Buffer.alloc(index % 300, `${index}`);

function feed(sink: Pick<TreeRestore, 'node'>, all: readonly string[]): void {
  for (const [index, path] of all.entries()) {
    const writer = new JuteWriter();
    writer.buffer(dataOf(index));
    writer.long(-1n);
    writer.raw(Buffer.alloc(60, index));
    sink.node(path, new JuteReader(writer.view()));
  }
}

function restored(all: readonly string[], crcs?: Int32Array | null): DataTree {
  const tree = new DataTree();
  tree.clear();
  const restore = new TreeRestore(tree);
  const end = restore.inBulk(crcs !== undefined);
  feed(restore, all);
  end(crcs ?? null);
  return tree;
}

test('a tree is the same with the CRCs of a helper, after its failure, and without one', () => {
  const helper = new NodeCrcs();
  feed(helper, paths);
  const [alone, ...others] = [undefined, helper.bySlot, null].map((crcs) => {
    const { nodes, digest } = restored(paths, crcs);
    const slots = paths.map((path) => nodes.find(path));
    expect(slots.map((slot) => nodes.data(slot)?.toString())).toEqual(
      paths.map((_, index) => dataOf(index)?.toString()),
    );
    return [digest.value, ...slots.map((slot) => nodes.get(slot, column.crc))];
  });
  expect(others).toEqual([alone, alone]);
  expect(helper.bySlot).toHaveLength(paths.length);
});

test('a znode that is there twice, or lacks its parent, is found wherever it stands', () => {
  for (const at of [2, 128, 129, paths.length]) {
    expect(() => restored(paths.toSpliced(at, 0, '/ü0'))).toThrow('/ü0 is there twice');
    expect(() => restored(paths.toSpliced(at, 0, '/no/child'))).toThrow('the parent of /no/child is missing');
  }
});
