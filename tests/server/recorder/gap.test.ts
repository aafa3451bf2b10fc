import { cpSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { HistoryReader } from '@/lib/data/history/reader';
import { HistoryWriter } from '@/lib/data/history/writer';
import type { Database } from '@/server/processors/database';
import { TxnApplier } from '@/server/recorder/txn-applier';
import { OldTree } from '@/server/recorder/old-tree';
import { SpanKeeper } from '@/server/recorder/span-keeper';
import { removeDir, tempDir } from '../../support/temp';
import {
  create,
  multi,
  newDatabase,
  payload,
  remove,
  set,
  startMs,
  reported,
  txn,
  type TxnFacts,
} from './stage';

/**
 * The leader sends a full snapshot to a recorder that already had a tree. The recorder finds the missed changes by
 * comparing both trees.
 */

class Ensemble {
  readonly database = newDatabase();
  zxid = 0n;

  apply(facts: TxnFacts): Buffer {
    const one = txn((this.zxid += 1n), facts);
    this.database.apply(one);
    const { digest } = this.database.tree;
    Object.assign(one, { hasDigest: true, digestHigh: digest.highHalf, digestLow: digest.lowHalf });
    return payload(one);
  }
}

class Stage {
  readonly doubts: string[] = [];
  /** There is one transaction per millisecond. */
  nowMs = startMs + 3;
  readonly database = newDatabase();
  readonly writer: HistoryWriter;
  readonly notes: TxnApplier;

  constructor(readonly home: string) {
    this.writer = new HistoryWriter(path.join(home, 'changes'), { days: 9, bytes: 1e9 }, () => startMs);
    this.notes = new TxnApplier({
      database: this.database,
      writer: this.writer,
      oldTree: new OldTree(path.join(home, 'before')),
      spans: new SpanKeeper(
        { tree: path.join(home, 'tree'), days: 9, znodes: () => 0, nowMs: () => this.nowMs },
        { hours: 1, bytes: 1e9 },
      ),
      onMismatch: (reason) => void this.doubts.push(reason),
      failed: (error) => {
        throw error;
      },
      warn: () => {},
      nowMs: () => this.nowMs,
    });
  }

  static async start(): Promise<Stage> {
    const home = await tempDir('gap');
    onTestFinished(() => removeDir(home));
    const stage = new Stage(home);
    stage.notes.recovered();
    return stage;
  }

  /** Receives the ensemble's tree as a learner does with a SNAP. */
  async takeTree({ database, zxid }: Ensemble): Promise<void> {
    await this.notes.saveTree();
    this.nowMs += 500;
    const sink = this.notes.beginRestore('leader');
    const cursor = database.beginSnapshot();
    for (const { aclId, acl } of cursor.acls) sink.acl(aclId, acl);
    const writer = new JuteWriter(1 << 16);
    while (cursor.writeNodes(writer, 64));
    const reader = new JuteReader(writer.copy());
    while (reader.remaining > 0) sink.node(reader.ustring()!, reader);
    sink.finish(zxid);
    this.notes.install()();
  }

  async untilCaughtUp(): Promise<void> {
    this.notes.caughtUp(() => true);
    await new Promise<void>((done) => this.notes.whenApplied(done));
    this.notes.flush();
  }

  replacements() {
    const reader = new HistoryReader(path.join(this.home, 'changes'));
    const found = reader.periods('replaced');
    reader.close();
    return found;
  }

  /** Oldest first. */
  changes() {
    const reader = new HistoryReader(path.join(this.home, 'changes'));
    const found = [...reader.find({})].flat().map((change) => ({ ...change, ...change.images() }));
    reader.close();
    return found.reverse();
  }
}

/** A recorder that is in sync with an ensemble, and then misses what `meanwhile` does. */
async function missed(
  meanwhile: (ensemble: Ensemble) => void,
): Promise<{ stage: Stage; ensemble: Ensemble }> {
  const stage = await Stage.start();
  const ensemble = new Ensemble();
  for (const name of ['a', 'b', 'c']) stage.notes.push(ensemble.apply(create(`/${name}`, name)));
  await stage.untilCaughtUp();
  meanwhile(ensemble);
  return { stage, ensemble };
}

describe('a gap', () => {
  test('records every difference as a change without a session, followed by the gap', async () => {
    const { stage, ensemble } = await missed((one) => {
      one.apply(set('/a', 'a2', 1));
      one.apply(remove('/b'));
      one.apply(create('/d', 'd'));
      one.apply(multi(create('/t', ''), remove('/t')));
    });
    await stage.takeTree(ensemble);
    await stage.untilCaughtUp();
    const found = stage.changes().slice(3);
    expect(found.map(reported).sort()).toEqual(['create /d  d', 'delete /b b ', 'gap /  ', 'set /a a a2']);
    const setIt = found.find(({ kind }) => kind === 'set')!;
    expect([setIt.session, setIt.zxid, setIt.atMs]).toEqual([0n, 4n, startMs + 4]);
    const gap = found.at(-1)!;
    expect(gap.kind).toBe('gap');
    expect(found.every(({ sinceMs }) => sinceMs === gap.sinceMs && sinceMs! <= gap.atMs)).toBe(true);
    expect(stage.writer.position).toBe(ensemble.zxid);
    expect(stage.replacements()).toEqual([]);
  });

  test('after a rollback reports a replaced tree, and dates restored znodes to the whole gap', async () => {
    const { stage, ensemble } = await missed(() => {});
    for (const facts of [set('/a', 'a2', 1), remove('/b')]) stage.notes.push(ensemble.apply(facts));
    stage.nowMs += 100;
    await stage.untilCaughtUp();
    const earlier = new Ensemble();
    for (const name of ['a', 'b', 'c']) earlier.apply(create(`/${name}`, name));
    earlier.zxid = 9n << 32n;
    await stage.takeTree(earlier);
    await stage.untilCaughtUp();
    const found = stage.changes().slice(5);
    expect(found.map(reported)).toEqual(['set /a a2 a', 'create /b  b', 'gap /  ']);
    const { sinceMs, atMs } = found.at(-1)!;
    expect(sinceMs).toBeLessThan(atMs);
    for (const change of found) expect(change).toMatchObject({ sinceMs, atMs });
    expect(stage.replacements()).toMatchObject([{ key: String(atMs), fromMs: sinceMs }]);
  });

  test('attributes changes that are replayed after the snapshot to their sessions', async () => {
    const { stage, ensemble } = await missed((one) => {
      one.apply(set('/a', 'a2', 1));
      one.apply(create('/d', 'd'));
    });
    // The leader's tree is ahead of the zxid that it names.
    const early = ensemble.zxid;
    const stream = [set('/a', 'a3', 2), set('/b', 'b2', 1), remove('/d'), remove('/c')].map((facts) =>
      ensemble.apply(facts),
    );
    await stage.takeTree({ database: ensemble.database, zxid: early } as Ensemble);
    for (const one of stream) stage.notes.push(one);
    await stage.untilCaughtUp();
    const found = stage.changes().slice(3);
    const [known, unknown] = [true, false].map((is) =>
      found.filter(({ session }) => (session === 5n) === is).map(reported),
    );
    expect(known).toEqual(['set /a a a3', 'set /b b b2', 'delete /d ? ', 'delete /c c ']);
    expect(unknown).toEqual(['gap /  ']);
  });

  test('is not recorded for the first snapshot', async () => {
    const stage = await Stage.start();
    const ensemble = new Ensemble();
    ensemble.apply(create('/a', 'a'));
    await stage.takeTree(ensemble);
    await stage.untilCaughtUp();
    expect(stage.changes()).toEqual([]);
    expect(stage.writer.position).toBe(1n);
  });

  test('records no individual changes if the snapshot is from another ensemble', async () => {
    const stage = (await missed(() => {})).stage;
    const other = new Ensemble();
    other.zxid = 100n;
    for (let index = 0; index < 5; index += 1) other.apply(create(`/${index}`, 'x'));
    const root = stage.database.tree.nodes;
    expect(root.size).toBeGreaterThan(0);
    for (let index = 0; index < 200; index += 1)
      stage.notes.push(payload(txn(BigInt(4 + index), create(`/o${index}`))));
    await stage.untilCaughtUp();
    await stage.takeTree(other);
    await stage.untilCaughtUp();
    const found = stage.changes().slice(203);
    expect(found.map(reported)).toEqual(['gap / ? ']);
    expect(stage.database.tree.digest.value).toBe(other.database.tree.digest.value);
  });

  test('is completed after the process was killed between two trees', async () => {
    const { stage, ensemble } = await missed((one) => void one.apply(set('/a', 'a2', 1)));
    await stage.takeTree(ensemble);
    const killed = `${stage.home}/killed`;
    for (const part of ['changes', 'before'])
      cpSync(path.join(stage.home, part), path.join(killed, part), { recursive: true });
    const next = new Stage(killed);
    restoreFromDisk(next, ensemble.database, ensemble.zxid);
    next.notes.recovered();
    next.notes.push(ensemble.apply(set('/a', 'a3', 2)));
    await next.untilCaughtUp();
    expect(next.changes().slice(3).map(reported)).toEqual(['set /a a a2', 'gap /  ', 'set /a a2 a3']);
  });
});

function restoreFromDisk(stage: Stage, database: Database, zxid: bigint): void {
  const sink = stage.notes.beginRestore('disk');
  const writer = new JuteWriter(1 << 16);
  const cursor = database.beginSnapshot();
  while (cursor.writeNodes(writer, 64));
  const reader = new JuteReader(writer.copy());
  while (reader.remaining > 0) sink.node(reader.ustring()!, reader);
  sink.finish(zxid);
}

test('does not record a transaction with a digest mismatch, and requests a full snapshot', async () => {
  const { stage, ensemble } = await missed((one) => void one.apply(create('/missed', '')));
  stage.notes.push(ensemble.apply(create('/next', 'n')));
  await new Promise<void>((done) => stage.notes.whenApplied(done));
  expect(stage.doubts).toEqual([expect.stringMatching(/^the digest of 0x5 does not match/)]);
  expect(stage.notes.hasTree).toBe(false);
  await stage.takeTree(ensemble);
  await stage.untilCaughtUp();
  expect(stage.changes().slice(3).map(reported)).toEqual(['create /next  n', 'create /missed  ', 'gap /  ']);
});
