import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { z } from 'zod';
import { parseStored } from '@/lib/base/stored-json';
import {
  outline,
  type OutlineLimits,
  type Ranking,
  type Subtree,
  type TreeUsage,
} from '@/lib/data/subtree/usage/subtree';

/** A summary is a measurement without its smaller subtrees, as compressed JSON. */

const summaryLimits: OutlineLimits = { children: 300, subtrees: 700, characters: 60_000 };
const rankedMax = 50;
const rankedCharacters = 20_000;

const count = z.number();
/** Stored as text. */
const zxid = z.coerce.bigint();
const subtree = z.object({
  name: z.string(),
  znodes: count,
  bytes: count,
  ephemerals: count,
  newZnodes: count,
  newBytes: count,
  unreadable: count,
  valueBytes: count.nullable(),
  modifiedAt: count,
  deletionZxid: zxid,
  childCount: count,
});
const ranking = <Item extends z.ZodType>(item: Item) => z.object({ items: z.array(item), floor: count });
const stored = z.object({
  root: subtree,
  rows: z.array(z.object({ parent: count, subtree })),
  values: ranking(z.object({ path: z.string(), bytes: count, modifiedAt: count })),
  parents: ranking(z.object({ path: z.string(), children: count, listBytes: count, unreadNames: count })),
  writes: z.array(z.tuple([zxid, count])),
});

/** Shortens a ranking to its first items. */
export function firstOf<Item extends { readonly path: string }>(
  { items, floor }: Ranking<Item>,
  sizeOf: (item: Item) => number,
): { items: Item[]; floor: number } {
  let characters = 0;
  const end = items.findIndex(
    ({ path }, index) => index === rankedMax || (characters += path.length) > rankedCharacters,
  );
  return end < 0 ? { items: [...items], floor } : { items: items.slice(0, end), floor: sizeOf(items[end]!) };
}

export function packSummary({ root, values, parents, writes }: TreeUsage, limits = summaryLimits): Buffer {
  // Parsing drops the lists of children.
  const summary = stored.parse({
    root,
    rows: outline(root, limits),
    values: firstOf(values, ({ bytes }) => bytes),
    parents: firstOf(parents, ({ children }) => children),
    writes,
  });
  return deflateRawSync(
    JSON.stringify(summary, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value)),
  );
}

export function unpackSummary(path: string, packed: Uint8Array): TreeUsage {
  const { root, rows, ...lists } = parseStored(stored, inflateRawSync(packed).toString(), 'usage summary');
  const top: Subtree = { ...root, children: [] };
  const all = rows.map((row): Subtree => ({ ...row.subtree, children: [] }));
  rows.forEach(({ parent }, index) => (all[parent] ?? top).children.push(all[index]!));
  return { path, root: top, ...lists };
}
