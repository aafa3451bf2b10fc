import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { randomBytes } from 'node:crypto';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ChangeDraft } from '@/lib/data/history/changes';
import { HistoryReader, type HistoryQuery } from '@/lib/data/history/reader';
import { HistoryWriter, type HistoryBounds } from '@/lib/data/history/writer';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { Random } from '../../../sim/random';
import { below, draft, someDrafts, withTempDir } from './drafts';

/** Tests the history writer and reader on the same files. */

const startMs = Date.UTC(2026, 0, 5, 12);
const dayMs = 86_400_000;
const minuteMs = 60_000;
const ample: HistoryBounds = { days: 30, bytes: 1e9 };
const seeds = fc.integer({ min: 0, max: 1e9 });

class Clock {
  ms = startMs;
  readonly now = (): number => this.ms;
}

function read(folder: string, query: HistoryQuery = {}) {
  const reader = new HistoryReader(folder);
  try {
    return [...reader.find(query)].flat();
  } finally {
    reader.close();
  }
}
const zxids = (folder: string, query: HistoryQuery = {}) =>
  read(folder, query).map(({ zxid }) => Number(zxid));

/** Each change writes a different path, so none is thinned. */
const rare = (count: number, first = 1): ChangeDraft[] =>
  Array.from({ length: count }, (_, index) =>
    draft({ path: `/app/${first + index}`, atMs: startMs + index, zxid: BigInt(first + index) }),
  );

test('finds every change by path, subtree, session, kind and time, newest first', () =>
  withTempDir('history', async (folder) => {
    let runs = 0;
    await fc.assert(
      fc.property(seeds, async (seed) => {
        const random = new Random(seed);
        const home = path.join(folder, String((runs += 1)));
        const clock = new Clock();
        const writer = new HistoryWriter(home, ample, clock.now);
        const changes = someDrafts(random, 300, startMs).map((one) =>
          // Unique paths avoid thinning, which another test covers.
          one.path.startsWith('/busy') ? { ...one, path: `${one.path}/${one.zxid}` } : one,
        );
        for (const change of changes) {
          writer.add(change);
          clock.ms = Math.max(clock.ms, change.atMs);
          if (below(random, 9) === 0) writer.flush(change.zxid);
          if (below(random, 60) === 0) writer.maintain();
        }
        writer.flush(changes.at(-1)!.zxid);
        if (below(random, 2) === 0) {
          clock.ms += 2 * 60 * minuteMs;
          writer.maintain();
        }
        const expected = (is: (change: ChangeDraft) => boolean): number[] =>
          changes
            .filter(is)
            .map(({ zxid }) => Number(zxid))
            .reverse();
        const { path: one, session, kind } = changes[below(random, changes.length)]!;
        const above = one.slice(0, one.lastIndexOf('/'));
        const isChild = (of: string): boolean => of.slice(0, of.lastIndexOf('/')) === above;
        const fromMs = changes[100]!.atMs;
        const untilMs = changes[200]!.atMs;
        expect(zxids(home)).toEqual(expected(() => true));
        expect(zxids(home, { path: one })).toEqual(expected((change) => change.path === one));
        expect(zxids(home, { path: above, scope: 'below' })).toEqual(
          expected((change) => change.path.startsWith(`${above}/`)),
        );
        expect(zxids(home, { path: above, scope: 'children' })).toEqual(
          expected((change) => isChild(change.path) && !['set', 'acl'].includes(change.kind)),
        );
        expect(zxids(home, { sessions: [session], kinds: [kind] })).toEqual(
          expected((change) => change.session === session && change.kind === kind),
        );
        expect(zxids(home, { fromMs, untilMs })).toEqual(
          expected(({ atMs }) => atMs >= fromMs && atMs < untilMs),
        );
        writer.close();
      }),
      { numRuns: 10 },
    );
  }));

test('after a kill at any point, the history resumes from the last completed flush', () =>
  withTempDir('history', async (folder) => {
    let runs = 0;
    await fc.assert(
      fc.property(seeds, async (seed) => {
        const random = new Random(seed);
        let home = path.join(folder, String((runs += 1)));
        const clock = new Clock();
        let writer = new HistoryWriter(home, ample, clock.now);
        let next = 1;
        for (let step = 0; step < 25; step += 1) {
          const count = 1 + below(random, 40);
          for (const change of rare(count, next)) writer.add(change);
          next += count;
          writer.flush(BigInt(next - 1));
          clock.ms += below(random, 3) === 0 ? 2 * 60 * minuteMs : 100;
          if (below(random, 4) === 0) writer.maintain();
          if (below(random, 5) > 0) continue;
          // Changes that are unflushed or tentative are lost.
          if (below(random, 2) === 0) writer.beginTentative();
          for (const change of rare(5, 1_000_000)) writer.add(change);
          if (below(random, 2) === 0 && home.endsWith('x')) writer.spill();
          // Simulates a kill by copying the files while the writer still has them open.
          const after = `${home}x`;
          cpSync(home, after, { recursive: true });
          writer.close();
          home = after;
          writer = new HistoryWriter(home, ample, clock.now);
          expect(writer.position).toBe(BigInt(next - 1));
        }
        writer.flush(BigInt(next - 1));
        const found = zxids(home);
        expect(found.filter((zxid) => zxid < 1_000_000)).toEqual(
          Array.from({ length: next - 1 }, (_, index) => next - 1 - index),
        );
        const ids = read(home).map(({ id }) => id);
        expect(new Set(ids).size).toBe(ids.length);
        writer.close();
      }),
      { numRuns: 8 },
    );
  }));

test('a restart rolls back tentative changes, and a flush commits them', () =>
  withTempDir('history', async (folder) => {
    const home = path.join(folder, 'a');
    const killed = path.join(folder, 'b');
    const writer = new HistoryWriter(home, ample);
    for (const change of rare(10)) writer.add(change);
    writer.flush(10n);
    writer.beginTentative();
    for (const change of rare(5_000, 11)) writer.add(change);
    writer.spill();
    expect(zxids(home)).toHaveLength(5_010);
    cpSync(home, killed, { recursive: true });
    writer.flush(5_010n);
    writer.close();
    expect(new HistoryWriter(home, ample).position).toBe(5_010n);
    expect(zxids(home)).toHaveLength(5_010);
    expect(new HistoryWriter(killed, ample).position).toBe(10n);
    expect(zxids(killed)).toHaveLength(10);
  }));

describe('retention', () => {
  test('deletes only whole days that are older than the limit', () =>
    withTempDir('history', async (folder) => {
      const clock = new Clock();
      const writer = new HistoryWriter(folder, { days: 3, bytes: 1e9 }, clock.now);
      for (let day = 0; day < 10; day += 1) {
        writer.add(draft({ path: '/daily', atMs: clock.ms, zxid: BigInt(day + 1) }));
        writer.flush(BigInt(day + 1));
        clock.ms += dayMs + 1;
        writer.maintain();
      }
      const found = zxids(folder);
      expect(found[0]).toBe(10);
      expect(found.length).toBeGreaterThanOrEqual(2);
      expect(found.length).toBeLessThanOrEqual(4);
      const reader = new HistoryReader(folder);
      const { sinceMs } = reader.kept()!;
      expect(clock.ms - sinceMs).toBeLessThanOrEqual(5 * dayMs);
      expect(writer.position).toBe(10n);
      reader.close();
      writer.close();
    }));

  test('keeps the newest changes within the size limit', () =>
    withTempDir('history', async (folder) => {
      const clock = new Clock();
      const bytes = 2 << 20;
      const writer = new HistoryWriter(folder, { days: 30, bytes }, clock.now);
      for (let zxid = 1; zxid <= 150; zxid += 1) {
        const one = draft({ path: `/p${zxid}`, atMs: clock.ms, zxid: BigInt(zxid) });
        const data = randomBytes(40_000);
        writer.add({ ...one, after: { ...one.after!, data } });
        writer.flush(BigInt(zxid));
        clock.ms += 1_000;
        if (zxid % 5 === 0) writer.maintain();
      }
      const size = readdirSync(folder).reduce((sum, name) => sum + statSync(path.join(folder, name)).size, 0);
      expect(size).toBeLessThan(bytes * 1.25);
      const found = zxids(folder);
      expect(found.length).toBeGreaterThan(20);
      expect(found).toEqual(Array.from({ length: found.length }, (_, index) => 150 - index));
      writer.close();
    }));
});

test('a reader sees every change when the writer splits the block that it reads next', () =>
  withTempDir('history', async (folder) => {
    const clock = new Clock();
    const writer = new HistoryWriter(folder, ample, clock.now);
    for (const changes of [rare(1_500), rare(1, 1_501)]) {
      for (const change of changes) writer.add(change);
      writer.flush(changes.at(-1)!.zxid);
    }
    const reader = new HistoryReader(folder);
    let count = 0;
    for (const changes of reader.find({})) {
      count += changes.length;
      clock.ms += 2 * minuteMs;
      writer.maintain();
    }
    expect(count).toBe(1_501);
    reader.close();
    writer.close();
  }));

test('a reader sees every change once while the writer compacts and appends', () =>
  withTempDir('history', async (folder) => {
    const clock = new Clock();
    const writer = new HistoryWriter(folder, ample, clock.now);
    const write = (count: number, first: number): void => {
      for (let at = 0; at < count; at += 7) {
        for (const change of rare(Math.min(7, count - at), first + at)) writer.add(change);
        writer.flush(BigInt(first + at));
      }
    };
    write(3_000, 1);
    const reader = new HistoryReader(folder);
    const found: number[] = [];
    let steps = 0;
    for (const changes of reader.find({})) {
      found.push(...changes.map(({ zxid }) => Number(zxid)));
      steps += 1;
      if (steps % 50 !== 0) continue;
      write(1_500, 3_001 + steps * 100);
      clock.ms += 2 * minuteMs;
      writer.maintain();
    }
    expect(steps).toBeGreaterThan(50);
    expect(found).toEqual(Array.from({ length: 3_000 }, (_, index) => 3_000 - index));
    reader.close();
    writer.close();
  }));

describe('corruption', () => {
  test('the reader skips a damaged block, and the writer reopens at the same position', () =>
    withTempDir('history', async (folder) => {
      const writer = new HistoryWriter(folder, ample);
      for (const change of rare(9_000)) writer.add(change);
      writer.flush(9_000n);
      writer.close();
      const db = connectDatabase(
        path.join(
          folder,
          readdirSync(folder).find((name) => name.endsWith('.db'))!,
        ),
      );
      const [{ first }] = db.prepare('SELECT first FROM blocks ORDER BY first LIMIT 1 OFFSET 4').all() as [
        { first: number },
      ];
      db.prepare("UPDATE blocks SET head = x'0011', body = x'ff' WHERE first = ?").run(first);
      db.close();
      expect(zxids(folder)).toHaveLength(8_000);
      const reader = new HistoryReader(folder);
      expect(reader.get(first)).toBeNull();
      expect([...reader.find({})].filter(({ isDamaged }) => isDamaged).map(({ from }) => from)).toEqual([
        first,
      ]);
      reader.close();
      const again = new HistoryWriter(folder, ample);
      expect(again.position).toBe(9_000n);
      again.close();
    }));

  test('a damaged file is renamed, and the history resumes from the previous file', () =>
    withTempDir('history', async (folder) => {
      const clock = new Clock();
      const writer = new HistoryWriter(folder, ample, clock.now);
      for (const zxid of [1, 2]) {
        for (const change of rare(1, zxid)) writer.add(change);
        writer.flush(BigInt(zxid));
        clock.ms += 2 * dayMs;
        if (zxid === 1) writer.maintain();
      }
      writer.close();
      const names = readdirSync(folder).filter((name) => name.endsWith('.db'));
      expect(names).toHaveLength(2);
      const newest = path.join(folder, names.sort().at(-1)!);
      writeFileSync(newest, Buffer.alloc(readFileSync(newest).length, 'x'));
      writeFileSync(`${newest}-wal`, '');
      const again = new HistoryWriter(folder, ample, clock.now);
      expect(again.position).toBe(1n);
      expect(readdirSync(folder).some((name) => name.endsWith('.damaged'))).toBe(true);
      expect(zxids(folder)).toEqual([1]);
      again.close();
    }));
});

test('the folder is accessible only to its owner', () =>
  withTempDir('history', async (folder) => {
    const home = path.join(folder, 'secrets');
    new HistoryWriter(home, ample).close();
    expect(statSync(home).mode & 0o777).toBe(0o700);
  }));
