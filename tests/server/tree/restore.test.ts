import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { crcOfBytes, crcOfInts, crcOfText } from '@/server/tree/crc32';
import { DataTree } from '@/server/tree/data-tree';
import { chunkSlots, column } from '@/server/tree/node-store';
import { NodeCrcs, TreeRestore } from '@/server/tree/tree-snapshot';

test('the CRC matches zlib’s for any text, bytes and int', async () => {
  const texts = fc.oneof(fc.string({ maxLength: 300, size: 'max' }), fc.string({ unit: 'binary' }));
  await fc.assert(
    fc.property(
      texts,
      fc.uint8Array({ minLength: 3, maxLength: 400, size: 'max' }),
      fc.nat(3),
      fc.integer(),
      (text, bytes, from, int) => {
        const whole = Buffer.concat([Buffer.from(text), bytes.subarray(from), Buffer.alloc(4)]);
        whole.writeInt32BE(int, whole.length - 4);
        const before = crcOfBytes(crcOfText(-1, text), bytes, from, bytes.length);
        const state = crcOfInts(before, Int32Array.of(int), 0, Uint8Array.of(0));
        expect(~state >>> 0).toBe(crc32(whole));
      },
    ),
    { numRuns: 500 },
  );
});

/** Some are children of the znode right before them, which is not in the index yet. */
const paths = [''];
for (let index = 0; index < 3.5 * chunkSlots; index += 1)
  paths.push(`${paths[index % 200 === 0 ? index : index >> 3]}/ü${index}`);
const dataOf = (index: number): Buffer | null =>
  index % 7 === 0 ? null : Buffer.alloc(index % 300, `${index}`);

function feed(sink: Pick<TreeRestore, 'node'>, all: readonly string[]): void {
  for (const [index, path] of all.entries()) {
    const writer = new JuteWriter();
    writer.buffer(dataOf(index));
    writer.long(-1n);
    // Most claim that they never had a child, some of them wrongly.
    writer.raw(Buffer.alloc(60, index).fill(index % 3 === 0 ? 1 : 0, 36, 40));
    sink.node(path, new JuteReader(writer.view()));
  }
}

function restored(all: readonly string[], prepared: readonly (Int32Array | null)[] = []): DataTree {
  const tree = new DataTree();
  tree.clear();
  const restore = new TreeRestore(tree);
  const end = restore.inBulk((chunk) => prepared[chunk]?.slice() ?? null);
  feed(restore, all);
  end();
  return tree;
}

function preparedRows(): Int32Array[] {
  const chunks: Int32Array[] = [];
  feed(new NodeCrcs((rows) => chunks.push(rows)), paths);
  return chunks;
}

test('restores the same tree without a helper thread, or with one that works, is late or fails', () => {
  const all = preparedRows();
  const [alone, ...others] = [[], all, [null, null, all[2]!], all.slice(0, 2)].map((prepared) => {
    const { nodes, digest } = restored(paths, prepared);
    const slots = paths.map((path) => nodes.find(path));
    expect(slots.map((slot) => nodes.data(slot)?.toString())).toEqual(
      paths.map((_, index) => dataOf(index)?.toString()),
    );
    return [digest.value, ...slots.map((slot) => nodes.get(slot, column.crc))];
  });
  expect(others).toEqual([alone, alone, alone]);
});

test('does not recompute CRCs that the helper has computed', () => {
  const all = preparedRows();
  all[1]![column.crc] = 7;
  expect(restored(paths, all).nodes.get(chunkSlots, column.crc)).toBe(7);
});

test('detects a duplicate znode or a missing parent at any position', () => {
  for (const at of [4, 128, 129, paths.length]) {
    for (const twice of paths.slice(1, 4))
      expect(() => restored(paths.toSpliced(at, 0, twice))).toThrow(`${twice} appears twice`);
    expect(() => restored(paths.toSpliced(at, 0, '/no/child'))).toThrow('the parent of /no/child is missing');
  }
});
