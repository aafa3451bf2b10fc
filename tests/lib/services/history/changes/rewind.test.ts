import { expect, test } from 'vitest';
import type { Stat } from '@/lib/protocol/data';
import type { StoredChange, StoredImage } from '@/lib/data/history/changes';
import { Rewind, type RewindOptions } from '@/lib/services/history/changes/rewind';
import { Coverage } from '@/lib/services/history/recorder/coverage';

/** Cases that history-model.test.ts does not cover: histories from earlier releases, corruption, and memory use. */

const image = (version: number, aversion = 0, czxid = 1n): StoredImage => ({
  value: 0,
  acl: 0,
  stat: { czxid, version, aversion, ephemeralOwner: 0n } as Stat,
});

function change(id: number, before: StoredImage | null, after: StoredImage | null, more = {}): StoredChange {
  const kind = before === null ? 'create' : after === null ? 'delete' : 'set';
  return {
    id,
    kind,
    path: '/a',
    atMs: id,
    zxid: BigInt(id),
    session: 7n,
    sinceMs: null,
    thinned: 0,
    before,
    after,
    ...more,
  };
}

/** Oldest first. */
function rewound(options: Partial<RewindOptions>, ...changes: StoredChange[]): Rewind {
  const rewind = new Rewind({ coverage: new Coverage([], []), fromMs: null, settledZxid: 99n, ...options });
  for (const one of changes.reverse()) rewind.takeAway(one);
  return rewind;
}

test('treats a create and a delete that an earlier release stored for a gap as a replacement', () => {
  const gap = { sinceMs: 5 };
  const changes = [change(6, null, image(0, 0, 8n), gap), change(7, image(3), null, { ...gap, zxid: 0n })];
  expect(rewound({ fromMs: 2 }, ...changes).at('/a')).toMatchObject({
    level: 'exact',
    state: { before: { czxid: 1n, version: 3 }, after: { czxid: 8n } },
  });
});

test('undoing a session stops where an earlier release thinned writes across an ACL change', () => {
  const changes = [change(1, image(0), image(1)), change(9, image(8, 1), image(9, 1), { thinned: 7 })];
  expect(rewound({ chosenBy: 'session' }, ...changes).at('/a')).toMatchObject({
    level: 'approximate',
    reasons: ['thinned'],
    state: { oldest: 9, isCut: true },
  });
});

test('marks a znode as approximate if part of the history is damaged', () => {
  const rewind = rewound({ fromMs: 1 });
  rewind.isDamaged = true;
  expect(rewind.at('/a')).toEqual({ level: 'approximate', reasons: ['damaged'], state: null });
});

test('a created and deleted znode uses no memory, unless the caller may have seen it', () => {
  const life = () => [change(1, null, image(0)), change(2, image(0), null)];
  expect(rewound({ fromMs: 1 }, ...life()).size).toBe(0);
  expect(rewound({ fromMs: 1, settledZxid: 1n }, ...life()).at('/a')).toMatchObject({
    state: { before: null },
  });
});
