import fs from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { spanFileName, spanText, writeSpanEnd } from '@/lib/data/history/spans';
import { formatZxid } from '@/lib/protocol/zxid';
import type { BuildRequest } from '@/server/recover/build';
import { defaultEpoch } from '@/server/recover/epoch';
import { epochFrom, idsOf, pointOf } from '@/server/tools/recover/build-options';
import { planLines } from '@/server/tools/recover/build-text';
import { firstMs, MemberFolder } from '../source/histories';
import { temporaryFolder } from '../storage/folders';
import { buildFrom, expectState, History } from './model';

/** Returns the kinds of the warnings. */
async function expectBuilt(history: History, index: number, request: Partial<BuildRequest> = {}) {
  const result = await buildFrom(history.dataDir, request);
  expect(result.zxid).toBe(formatZxid(history.steps.at(index)!.zxid));
  await expectState(result.folders[0]!, history, index);
  return result.warnings.map(({ kind }) => kind).filter((kind) => kind !== 'ttl');
}

/** Expects the end and all later points to be rejected with the zxid of step `index`, and that zxid to build. */
async function expectEndsAt(history: History, index: number): Promise<void> {
  const { steps, dataDir } = history;
  const { zxid } = steps[index]!;
  const later = [{ zxid: steps[index + 1]!.zxid }, { timeMs: steps[index + 1]!.timeMs }];
  for (const at of [undefined, ...later, { zxid: steps.at(-1)!.zxid }, { timeMs: Date.now() }]) {
    const out = path.join(temporaryFolder(), 'out');
    await expect(buildFrom(dataDir, { at, out })).rejects.toMatchObject({
      code: 'unreachable',
      lastReachableZxid: zxid,
      message: expect.stringContaining(`--at ${formatZxid(zxid)}`),
    });
    expect(fs.readdirSync(path.dirname(out))).toEqual([]);
  }
  await expectBuilt(history, index, { at: { zxid } });
}

function patch(file: string, change: (bytes: Buffer) => Buffer): void {
  fs.writeFileSync(file, change(fs.readFileSync(file)));
}

/** A snapshot after step 9, and logs that begin with the steps 0, 10, 20 and 40. */
async function plain(seed: number, hasDigests = true): Promise<History> {
  const history = new History(temporaryFolder(), seed, hasDigests);
  await history.write(10).snapshot();
  return history.write(10).rollLog().write(20).rollLog().write(20);
}

test.each([1, 2, 3, 4])('build --at Z equals the state after Z in random history %i', async (seed) => {
  const history = new History(temporaryFolder(), seed, seed !== 4);
  await history.write(20).snapshot(6);
  await history.write(8).newEpoch().write(6).snapshot(6, 'gz');
  await history.write(6).newEpoch().newEpoch().write(4).snapshot(6, 'snappy');
  const { steps, states, dataDir } = history.write(8);
  for (const [index, { zxid, timeMs }] of steps.entries()) {
    // The histories alternate steps, because each build syncs its files.
    if (index % 2 !== seed % 2) continue;
    const at = index % 3 === 0 ? { timeMs: timeMs + 999 * (index % 2) } : { zxid };
    const { folders, lost, ...result } = await buildFrom(dataDir, { at });
    await expectState(folders[0]!, history, index);
    expect(result).toMatchObject({ zxid: formatZxid(zxid), at: timeMs, sourceEpoch: 4, isUncertain: false });
    expect(result.warnings.filter(({ kind }) => !['ttl', 'endsEarlier'].includes(kind))).toEqual([]);
    const { tree, sessions, sequential } = states[index]!;
    const changes = lost.subtrees.map(({ creates, updates, deletes }) => creates + updates + deletes);
    expect({
      ...lost,
      changes: changes.reduce((sum, count) => sum + count, lost.otherChanges),
      sequential: lost.sequences.reduce((sum, { count }) => sum + count, lost.otherSequentialCreates),
    }).toMatchObject({
      transactions: steps.length - 1 - index,
      unreadableTransactions: 0,
      sessions,
      ephemerals: [...tree.values()].filter(({ ephemeralOwner }) => ephemeralOwner > 0n).length,
      changes: states.slice(index + 1).reduce((sum, state) => sum + state.changes, 0),
      sequential: states.at(-1)!.sequential - sequential,
    });
  }
});

const nextLog = ({ folder, steps }: History): string =>
  path.join(folder, `log.${(steps.at(-1)!.zxid + 1n).toString(16)}`);

const harmless: Record<string, (history: History) => Promise<unknown> | void> = {
  'an empty newest log': (history) => fs.writeFileSync(nextLog(history), ''),
  'a newest log of zeros': (history) => fs.writeFileSync(nextLog(history), Buffer.alloc(100_000)),
  'a header of zeros': ({ steps }) => patch(steps[40]!.log, (bytes) => bytes.fill(0, 0, 16)),
  'a removed header': ({ steps }) => patch(steps[20]!.log, (bytes) => bytes.subarray(16)),
  'a wrong header at an election': (history) =>
    patch(history.newEpoch().write(5).steps.at(-1)!.log, (bytes) =>
      Buffer.concat([bytes.fill(7, 0, 16), Buffer.alloc(50_000)]),
    ),
  'an empty snapshot': async (history) => fs.truncateSync(await history.snapshot(), 0),
  'a cut-off snapshot': async (history) => fs.truncateSync(await history.snapshot(3, 'gz'), 200),
  'no readable snapshot': ({ snapshots }) => fs.truncateSync(snapshots[0]!, 50),
  'damage before the snapshot': ({ steps }) => patch(steps[0]!.log, (bytes) => bytes.fill(9, 60, 90)),
  'stale and damaged epoch files': ({ folder }) => {
    fs.writeFileSync(path.join(folder, 'currentEpoch'), '0');
    fs.writeFileSync(path.join(folder, 'acceptedEpoch'), '\0\0');
  },
};

test.each(Object.keys(harmless))('a folder with %s builds completely', async (name) => {
  const history = await plain(5, name.length % 2 === 0);
  await harmless[name]!(history);
  await expectBuilt(history, -1);
  await expectBuilt(history, 45, { at: { timeMs: history.steps[45]!.timeMs + 1 } });
});

test('a torn last entry is dropped with a warning', async () => {
  const history = await plain(6);
  const { log, offset, zxid } = history.steps.at(-1)!;
  fs.truncateSync(log, offset + 20);
  expect(await expectBuilt(history, -2)).toEqual(['logCutOff']);
  expect(await expectBuilt(history, -2, { at: { timeMs: 2 ** 42 } })).toEqual(['logCutOff', 'endsEarlier']);
  await expect(buildFrom(history.dataDir, { at: { zxid } })).rejects.toMatchObject({
    lastReachableZxid: zxid - 1n,
  });
});

/** Each damages the step with this index. */
const harmful: Record<string, readonly [number, (log: string, offset: number) => void]> = {
  'a missing log': [20, (log) => fs.rmSync(log)],
  'an emptied log': [20, (log) => fs.truncateSync(log, 0)],
  'a cut-off older log': [30, (log, offset) => fs.truncateSync(log, offset + 9)],
  'a flipped byte': [30, (log, offset) => patch(log, (bytes) => bytes.fill(255, offset + 33, offset + 34))],
  'a damaged last entry': [
    59,
    (log, offset) => patch(log, (bytes) => bytes.fill(255, offset + 33, offset + 34)),
  ],
  'garbage that looks like a torn entry': [
    45,
    (log, at) => patch(log, (bytes) => bytes.fill(1, at, at + 20)),
  ],
  'zeros that look like a power loss': [42, (log, at) => patch(log, (bytes) => bytes.fill(0, at, at + 700))],
};

test.each(Object.keys(harmful))('%s is an error that names the last reachable zxid', async (name) => {
  for (const hasDigests of [true, false]) {
    const history = await plain(7, hasDigests);
    const [index, damage] = harmful[name]!;
    damage(history.steps[index]!.log, history.steps[index]!.offset);
    await expectEndsAt(history, index - 1);
  }
});

test('counts transactions after the damage as lost, and includes their epoch', async () => {
  const { dataDir, steps } = (await plain(8)).newEpoch().write(3);
  patch(steps[30]!.log, (bytes) => bytes.fill(255, steps[30]!.offset + 33, steps[30]!.offset + 34));
  expect(await buildFrom(dataDir, { at: { zxid: steps[29]!.zxid } })).toMatchObject({
    sourceEpoch: 2,
    lost: { transactions: 32, unreadableTransactions: 1, lastZxid: '0x200000003' },
  });
});

test('detects a missing end of an epoch from the digests', async () => {
  const history = (await plain(9)).newEpoch().write(5);
  fs.rmSync(history.steps[40]!.log);
  await expectEndsAt(history, 39);
  const { isUncertain } = await buildFrom(history.dataDir, { ignoresDigests: true });
  expect(isUncertain).toBe(true);
});

test('a damaged snapshot shows that later transactions existed', async () => {
  const history = await plain(10);
  fs.truncateSync(await history.snapshot(), 90);
  fs.rmSync(history.steps[40]!.log);
  await expectEndsAt(history, 39);
});

test('both sides of a gap can be built, but nothing inside it', async () => {
  const history = await plain(11);
  fs.rmSync(history.steps[40]!.log);
  const writtenMs = history.steps.at(-1)!.timeMs;
  fs.utimesSync(await history.snapshot(), writtenMs / 1000, writtenMs / 1000);
  const { steps, dataDir } = history.newEpoch().write(5);
  for (const at of [{ zxid: steps[50]!.zxid }, { timeMs: steps[50]!.timeMs }])
    await expect(buildFrom(dataDir, { at })).rejects.toMatchObject({ lastReachableZxid: steps[39]!.zxid });
  await expectBuilt(history, 59, { at: { timeMs: writtenMs + 500 } });
  await expectBuilt(history, -1);
});

test('builds a recorder’s spans by the console’s clock, and counts later spans as lost', async () => {
  const history = await plain(18);
  await history.newEpoch().write(5).snapshot();
  const { steps, folder } = history.write(10);
  const source = temporaryFolder();
  const offsetMs = 60_000;
  const pointAt = (index: number) => ({ zxid: steps[index]!.zxid, atMs: steps[index]!.timeMs + offsetMs });
  const spans = [
    ['earlier/1', 9, 59, 'gap', history.snapshots[0]!],
    ['version-2', 64, 74, null, history.snapshots[1]!],
  ] as const;
  for (const [name, first, last, ending, snapshot] of spans) {
    const to = path.join(source, 'tree', name);
    for (const file of new Set([snapshot, ...steps.slice(first + 1, last + 1).map(({ log }) => log)]))
      fs.cpSync(file, path.join(to, path.basename(file)));
    const bases = [{ ...pointAt(first), snapshot: steps[first]!.zxid }];
    const span = {
      folder,
      bases,
      offsets: [{ zxid: 0n, offsetMs }],
      end: { ...pointAt(last), znodes: 9 },
      ending,
    };
    fs.writeFileSync(path.join(to, spanFileName), spanText(span));
    writeSpanEnd(to, span.end);
  }
  const at = (index: number) => ({ timeMs: pointAt(index).atMs + 1 });
  await expectBuilt(history, -1, { source });
  await expectBuilt(history, 30, { source, at: at(30) });
  expect(await buildFrom(source, { at: at(30) })).toMatchObject({
    sourceEpoch: 2,
    lost: { transactions: 39, unreadableTransactions: 5, lastZxid: '0x20000000f' },
  });
  const refusal = (index: number) => ({ code: 'unreachable', lastReachableZxid: steps[index]!.zxid });
  await expect(buildFrom(source, { at: at(62) })).rejects.toMatchObject(refusal(59));
  fs.rmSync(path.join(source, 'tree/earlier/1', path.basename(steps[20]!.log)));
  for (const index of [30, 50])
    await expect(buildFrom(source, { at: at(index) })).rejects.toMatchObject(refusal(19));
});

test('a zxid that no leader used resolves to the transaction before it', async () => {
  const history = (await plain(17)).newEpoch().write(2);
  expect(await expectBuilt(history, 59, { at: { zxid: 0x2_0000_0000n } })).toEqual(['unusedZxid']);
});

test('logs without a snapshot build only if they begin with the empty tree', async () => {
  const history = new History(temporaryFolder(), 12, false).newEpoch().write(20).newEpoch().write(20);
  expect(await expectBuilt(history, -1)).toEqual([]);
  fs.rmSync(history.steps[0]!.log);
  await expect(buildFrom(history.dataDir)).rejects.toThrow(/No zxid is reachable.* begin with 0x300000001/);
});

test('a snapshot without logs is exact, uncertain or rejected', async () => {
  const history = await plain(13);
  const source = await history.snapshot(0, 'gz');
  expect(await expectBuilt(history, -1, { source })).toEqual(['noLogs']);
  const renamed = path.join(temporaryFolder(), 'download');
  fs.copyFileSync(source, renamed);
  expect(await expectBuilt(history, -1, { source: renamed })).toEqual(['fuzzy', 'noLogs']);
  expect(await buildFrom(await history.write(1).snapshot(8))).toMatchObject({ isUncertain: true });
  patch(renamed, (bytes) => bytes.subarray(0, -100));
  await expect(buildFrom(renamed)).rejects.toThrow(/download cannot be read.* No zxid is reachable/);
  const head = { format: 'zoodeck', version: 2, root: '/', at: '2026-01-31T12:00:00.000Z' };
  fs.writeFileSync(renamed, gzipSync(`${JSON.stringify(head)}\n`));
  await expect(buildFrom(renamed)).rejects.toThrow(/is a backup.* zkData restore/);
  await expect(buildFrom(await new History(temporaryFolder()).snapshot())).rejects.toThrow(
    /only the empty tree/,
  );
});

test('reads logs from --log-dir, which may be empty, and accepts a build as a source', async () => {
  const history = await plain(14);
  const logDir = temporaryFolder();
  expect(await expectBuilt(history, -1, { logDir })).toEqual([]);
  for (const log of new Set(history.steps.map((step) => step.log)))
    fs.renameSync(log, path.join(logDir, path.basename(log)));
  expect(await expectBuilt(history, 9)).toEqual(['noLogs']);
  const first = await buildFrom(history.dataDir, { logDir });
  await expectState(first.folders[0]!, history, -1);
  const { znodes, epoch } = first;
  expect(await buildFrom(first.folders[0]!)).toMatchObject({
    znodes,
    sourceEpoch: epoch,
    isUncertain: false,
  });
});

test('files that are purged during the build do not fail it', async () => {
  const history = await plain(15);
  const purge = [history.snapshots[0]!, ...new Set(history.steps.slice(0, 40).map(({ log }) => log))];
  const later = await history.snapshot();
  fs.renameSync(later, `${later}.hidden`);
  const onProgress = (): void => {
    if (purge.length > 0) fs.renameSync(`${later}.hidden`, later);
    for (const file of purge.splice(0)) fs.rmSync(file);
  };
  await expectBuilt(history, -1, { onProgress });
});

test('the new epoch is far above every epoch in the source, and grows with the clock', async () => {
  const { dataDir, folder, steps } = await plain(16);
  fs.writeFileSync(path.join(folder, 'acceptedEpoch'), '70000');
  const request = { at: { zxid: steps[12]!.zxid }, isDryRun: true };
  const [first, second] = await Promise.all(
    [3_600_000, 3_660_000].map((ageMs) => buildFrom(dataDir, { ...request, nowMs: firstMs + ageMs })),
  );
  expect(first!.epoch).toBeGreaterThan(80_000);
  expect(second!.epoch).toBeGreaterThan(first!.epoch + 40);
  await expect(buildFrom(dataDir, { epoch: 70_000 })).rejects.toThrow(
    /above the source's highest epoch, 70000/,
  );
  expect(await buildFrom(dataDir, { epoch: 70_001 })).toMatchObject({ newZxid: '0x1117100000000' });
  for (const highest of [0, 2_000_000])
    expect(defaultEpoch(highest, 0, Date.UTC(2100, 0))).toBeLessThan(2 ** 21);
  expect(defaultEpoch(2 ** 30, 0, firstMs)).toBeGreaterThan(2 ** 30 + 10_000);
});

test('the plan lists subtrees, sequence numbers and settings, and stays short', async () => {
  const member = new MemberFolder(temporaryFolder());
  const session = member.openSession();
  member.create('/big', 'x'.repeat(3 << 20), session);
  member.create('/queue', '', session);
  for (const name of ['a', 'b']) member.create(`/queue/${name.repeat(600_000)}`, '', session);
  const { zxid } = member.steps.at(-1)!;
  for (const number of [2, 3]) member.create(`/queue/job-000000000${number}`, '', session);
  for (let index = 0; index < 30; index += 1) member.create(`/top${index}`, '', session);
  const out = path.join(temporaryFolder(), 'out');
  const lines = planLines(await buildFrom(member.dataDir, { at: { zxid }, isDryRun: true, out }));
  expect(fs.existsSync(out)).toBe(false);
  expect(lines).toEqual(
    expect.arrayContaining([
      '  32 transactions of the source, up to 0x100000025',
      '    /queue: 2 creates',
      '    other subtrees: 11 changes',
      '  1 session and 0 ephemeral znodes',
      '  /queue: 0000000002 to 0000000003',
      expect.stringMatching(/value of \/big has 3145728 bytes.* -Djute.maxbuffer=4194304 on every member/),
      expect.stringMatching(/children of \/queue has 1200008 bytes/),
    ]),
  );
});

test('parses valid options exactly and rejects invalid ones', () => {
  const times = [
    '2026-01-31T14:02:00Z',
    '2026-01-31 15:02+01:00',
    '2026-01-31T08:32:00.0009-0530',
    '2026-01-31t22:02+08',
  ];
  for (const text of times) expect(pointOf(text)).toEqual({ timeMs: firstMs + 120_000 });
  expect(pointOf('0x100000007')).toEqual({ zxid: 0x1_0000_0007n });
  for (const text of ['', '7', '0x0', '0xffffffffffffffff', '14:02', '2026-01-31', '2026-02-30T00:00Z'])
    expect(() => pointOf(text)).toThrow(/must be a zxid/);
  for (const text of ['2026-01-31T14:02:00', '2026-01-31T14:02+99'])
    expect(() => pointOf(text)).toThrow(/zone/);
  for (const text of ['0', '-1', '1.5', '2147483647']) expect(() => epochFrom(text)).toThrow(/--epoch/);
  expect([idsOf('2', undefined), idsOf(undefined, '0, 5')]).toEqual([
    [1, 2],
    [0, 5],
  ]);
  for (const [members, ids] of [['0'], ['x'], ['256'], [undefined, '1,01'], [undefined, '1,'], ['3', '1,2']])
    expect(() => idsOf(members, ids)).toThrow(/must be/);
});
