import { cpSync, mkdirSync, renameSync, rmSync, truncateSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dayMs, hourMs } from '@/lib/base/duration';
import { closeSpans } from '@/lib/data/history/closed-spans';
import { HistoryReader } from '@/lib/data/history/reader';
import { bytesOfFiles, spanFiles } from '@/lib/data/history/spans';
import { openAcl } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import { build } from '@/server/recover/build';
import { findRecordedPoint } from '@/server/recover/restore-point';
import { loadServerFiles } from '@/server/source/server-files';
import type { Point } from '@/server/source/source';
import { readLog } from '@/server/storage/blocking';
import { until } from '../../support/wait';
import { SpanScene, treeOf, type State } from './span-scene';

/** The recorder's files as a recovery source, in the realistic cases where the ensemble is replaced. */

async function started(options?: { sendsTree: boolean }): Promise<SpanScene> {
  const scene = await SpanScene.create();
  await scene.startMember(options);
  onTestFinished(() => scene.stop());
  await scene.startRecorder();
  await scene.follow();
  return scene;
}

async function treeAt({ folder }: { folder: string }, point?: Point): Promise<string[]> {
  const { source, at } = findRecordedPoint(folder, point)!;
  return treeOf((await loadServerFiles(source, { at, isStrict: true })).database);
}

async function expectRestorable(scene: SpanScene, states: readonly State[]): Promise<void> {
  expect(states.length).toBeGreaterThan(0);
  for (const { atMs, tree } of states) expect(await treeAt(scene, { timeMs: atMs })).toEqual(tree);
}

function changesOf({ folder }: SpanScene): string[] {
  const reader = new HistoryReader(path.join(folder, 'changes'));
  const changes = [...reader.find({})].flat().map(({ kind, path: znode }) => `${kind} ${znode}`);
  reader.close();
  return changes.reverse();
}

test('restores every point of a span by the console’s clock, and rejects a point in a gap', async () => {
  const scene = await started({ sendsTree: true });
  scene.aheadMs = hourMs;
  const states: State[] = [await scene.create('/a')];
  for (let step = 0; step < 12; step += 1) {
    states.push(await scene.create(`/a/${step}`, 'new'));
    states.push(await scene.write((client) => client.setData('/a', Buffer.from(`${step}`), -1)));
    // Snapshots overlap with these writes.
    const snapshot = step % 4 === 1 ? scene.storage.beginSnapshot() : null;
    states.push(await scene.write((client) => client.setACL(`/a/${step}`, openAcl, -1)));
    await snapshot;
    await scene.maintain();
  }
  await scene.stopRecorder();
  const missed = await scene.create('/missed');
  await scene.create('/missed/too');
  await scene.startRecorder();
  await scene.follow();
  const later = await scene.create('/later');
  await scene.stopRecorder();

  expect(scene.spans.map(({ ending }) => ending)).toEqual(['gap', null]);
  await expectRestorable(scene, [...states, later]);
  for (const [index, { zxid, atMs, tree }] of states.slice(0, -1).entries())
    expect(await treeAt(scene, index % 2 === 0 ? { zxid } : { timeMs: atMs + 999 })).toEqual(tree);
  expect(await treeAt(scene)).toEqual(later.tree);
  const last = `The last reachable zxid before it is ${formatZxid(states.at(-1)!.zxid)}`;
  for (const point of [{ zxid: missed.zxid }, { timeMs: missed.atMs }])
    await expect(treeAt(scene, point)).rejects.toThrow(last);
  await expect(treeAt(scene, { timeMs: states[0]!.atMs - hourMs })).rejects.toThrow(
    'does not have the state',
  );
});

test('an empty member does not destroy the only copy, and recording continues after the recovery', async () => {
  const scene = await started();
  const states = [
    await scene.create('/a', 'old'),
    await scene.create('/b', 'old'),
    await scene.create('/c', 'old'),
  ];
  await scene.stopMember();
  scene.nowMs += 60_000;
  await scene.startMember({ isEmpty: true });
  await scene.follow();
  const empty = await scene.create('/a', 'empty');
  await expect.poll(() => scene.spans.at(-1)!.end.zxid, { timeout: 60_000 }).toBe(empty.zxid);

  expect(scene.spans.map(({ ending }) => ending)).toEqual(['replaced', null]);
  await expectRestorable(scene, [...states, empty]);
  expect(empty.zxid).toBe(states[0]!.zxid);
  await expect(treeAt(scene, { zxid: empty.zxid })).rejects.toThrow('2 different histories');
  expect(await treeAt(scene.spans[0]!, { zxid: empty.zxid })).toEqual(states[0]!.tree);
  const request = { source: scene.folder, out: path.join(scene.home, 'out'), ids: [7], nowMs: scene.nowMs };
  await expect(build(request)).rejects.toThrow('was replaced by another or an older one');

  // The last state is kept despite both limits.
  scene.nowMs += 72 * hourMs;
  scene.retention = { hours: 1, bytes: 1 };
  await scene.maintain();
  const { folders } = await build({ ...request, at: { timeMs: states[2]!.atMs } });
  await scene.stopMember();
  rmSync(scene.dataDir, { recursive: true });
  renameSync(folders[0]!, scene.dataDir);
  await scene.startMember();
  await scene.follow();
  const recovered = await scene.create('/d');
  await scene.stopRecorder();
  expect(recovered.tree.slice(0, 3)).toEqual(states[2]!.tree);
  expect(await treeAt(scene)).toEqual(recovered.tree);
  expect(changesOf(scene).join()).toMatch(
    /^create \/a,create \/b,create \/c,gap \/,create \/a,.*gap \/,create \/d$/,
  );
});

test('spans stay restorable while watches record, and the recorder then starts a new span', async () => {
  const scene = await started({ sendsTree: true });
  const states = [await scene.create('/a'), await scene.create('/b')];
  await scene.stopRecorder();
  const tree = path.join(scene.folder, 'tree');
  closeSpans(tree, 0);
  await scene.create('/watched');
  await expectRestorable(scene, states);
  expect(await treeAt(scene)).toEqual(states[1]!.tree);

  await scene.startRecorder();
  await scene.follow();
  const later = await scene.create('/later');
  await scene.stopRecorder();
  expect(scene.spans.map(({ ending }) => ending)).toEqual(['gap', null]);
  await expectRestorable(scene, [...states, later]);
  expect(changesOf(scene).slice(-2)).toEqual(['gap /', 'create /later']);
  expect(changesOf(scene)).not.toContain('create /watched');
  closeSpans(tree, later.atMs);
  expect(scene.spans.map(({ end }) => end.zxid)).toEqual([later.zxid]);
});

test('never mixes in transactions of another history whose zxids happen to follow', async () => {
  const scene = await started();
  const states = [await scene.create('/a', 'first')];
  // The second round falls within the hour after a mismatch in which the recorder does not fetch a snapshot.
  for (const round of [1, 2]) {
    await scene.stopMember();
    scene.nowMs += 60_000;
    await scene.startMember({ isEmpty: true });
    for (let index = 0; index < 3 * round; index += 1) await scene.create(`/other${round}-${index}`);
    await scene.follow();
    states.push(await scene.create('/a', `round ${round}`));
  }
  await scene.stopRecorder();

  expect(scene.spans.map(({ ending, end }) => [ending, end.zxid])).toEqual(
    states.map(({ zxid }, index) => [index < 2 ? 'replaced' : null, zxid]),
  );
  await expectRestorable(scene, states);
  for (const [index, span] of scene.spans.entries()) {
    const logged: bigint[] = [];
    for (const log of spanFiles(span.folder, 'log')) readLog(log.path, (_, zxid) => void logged.push(zxid));
    expect(logged.at(-1)).toBe(states[index]!.zxid);
  }
  expect(changesOf(scene).filter((change) => change === 'gap /')).toHaveLength(2);
});

test('after the ensemble is restored to an older state, the newer state stays restorable', async () => {
  const scene = await started();
  const old = await scene.create('/a', 'old');
  const copy = path.join(scene.home, 'copy');
  cpSync(scene.dataDir, copy, { recursive: true, filter: (file) => !file.endsWith('.lock') });
  const lost = await scene.write((client) => client.setData('/a', Buffer.from('lost'), -1));
  await scene.stopMember();
  rmSync(scene.dataDir, { recursive: true });
  renameSync(copy, scene.dataDir);
  scene.nowMs += 60_000;
  await scene.startMember();
  await scene.follow();
  const after = await scene.create('/b');
  await scene.stopRecorder();

  expect(scene.spans.map(({ ending }) => ending)).toEqual(['replaced', null]);
  await expectRestorable(scene, [old, lost, after]);
  expect(changesOf(scene)).toEqual(['create /a', 'set /a', 'set /a', 'gap /', 'create /b']);
});

test('the span covers the retention time, and shrinks to the size limit', async () => {
  const scene = await started();
  const states: State[] = [];
  scene.retention = { hours: 4, bytes: 1e9 };
  for (let step = 0; step < 16; step += 1) {
    scene.nowMs += hourMs / 2;
    states.push(await scene.create(`/${step}`));
    await scene.maintain();
  }
  const within = (): State[] => states.filter(({ atMs }) => atMs >= scene.spans[0]!.bases[0]!.atMs);
  const files = (kind: 'log' | 'snapshot') => spanFiles(scene.spans[0]!.folder, kind);
  expect((scene.nowMs - scene.spans[0]!.bases[0]!.atMs) / hourMs).toSatisfy(
    (hours) => hours >= 4 && hours < 5.1,
  );
  expect(files('snapshot').length).toBeLessThanOrEqual(6);
  await expectRestorable(scene, within());

  scene.retention = { hours: 4, bytes: 2_500_000 };
  await scene.maintain();
  expect(bytesOfFiles([...files('log'), ...files('snapshot')])).toBeLessThanOrEqual(2_500_000);
  await expectRestorable(scene, within());
});

test('a recorder resumes after a crash during a replacement, a power loss, and an upgrade', async () => {
  const scene = await started();
  const states = [await scene.create('/a'), await scene.create('/b')];
  await scene.stopRecorder();
  const tree = path.join(scene.folder, 'tree');
  const current = path.join(tree, 'version-2');

  // The old files have moved, and the new snapshot has no name yet.
  mkdirSync(path.join(tree, 'earlier'));
  renameSync(current, path.join(tree, 'earlier', '1'));
  await scene.startRecorder();
  await scene.stopRecorder();
  expect(scene.spans.map(({ folder }) => folder)).toEqual([current]);
  await expectRestorable(scene, states);

  const [log] = spanFiles(current, 'log');
  const ends = new Map<bigint, number>();
  readLog(log!.path, (_, zxid, offset) => void ends.set(zxid, offset));
  truncateSync(log!.path, ends.get(states[0]!.zxid));
  await scene.startRecorder();
  expect(scene.spans[0]!.end).toMatchObject({ zxid: states[0]!.zxid, atMs: states[0]!.atMs });
  await scene.follow();
  await scene.stopRecorder();

  // Releases before 0.5 wrote only snapshots and logs.
  for (const name of ['span.json', 'span-end.json']) rmSync(path.join(current, name));
  for (const file of spanFiles(current, 'snapshot')) utimesSync(file.path, 0, states[0]!.atMs / 1_000 - 1);
  expect(findRecordedPoint(scene.folder, undefined)).toBeNull();
  await scene.startRecorder();
  await scene.follow();
  states.push(await scene.create('/c'));
  await scene.stopRecorder();
  await expectRestorable(scene, states);
  expect(changesOf(scene)).toEqual(['create /a', 'create /b', 'create /c']);
});

test('a clock that was a year ahead deletes no restore point, and later points are exact', async () => {
  const scene = await started();
  const before = [await scene.create('/a'), await scene.create('/b')];
  const jump = async (ms: number): Promise<void> => {
    scene.settledMs = Math.min(scene.nowMs, scene.nowMs + ms);
    scene.nowMs += ms;
    await scene.maintain();
  };
  await jump(365 * dayMs);
  await scene.create('/ahead');
  await scene.maintain();
  await jump(-365 * dayMs);
  await until(
    'a new span has begun',
    () => (scene.spans.length === 2 && scene.recorder!.applier.isExact) || undefined,
  );
  const after = [await scene.create('/c'), await scene.create('/d')];
  await scene.stopRecorder();
  await expectRestorable(scene, [before[0]!, ...after]);
  expect(changesOf(scene).filter((one) => one.startsWith('create'))).toEqual(
    ['/a', '/b', '/ahead', '/c', '/d'].map((znode) => `create ${znode}`),
  );
});
