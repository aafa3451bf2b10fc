import fs from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { HistoryReader } from '@/lib/data/history/reader';
import { formatZxid } from '@/lib/protocol/zxid';
import { imageAt } from '@/server/recorder/images';
import { buildHistory } from '@/server/snapshot/history';
import { findSource } from '@/server/source/find';
import { loadSource } from '@/server/source/load';
import type { Point, ServerFiles } from '@/server/source/source';
import { temporaryFolder } from '../storage/folders';
import { annAcl, firstMs, MemberFolder, modelOf } from './histories';

async function open(given: string, at?: Point, logDir?: string) {
  const { database, facts } = await loadSource(await findSource(given, { logDir }), { at });
  return { database, facts, state: modelOf(database), kinds: facts.notes.map(({ kind }) => kind) };
}

/** Three fuzzy snapshots, one in each compression, and two epochs. */
async function history(seed: number, hasDigests = true): Promise<MemberFolder> {
  const member = new MemberFolder(temporaryFolder(), seed, hasDigests);
  await member.write(25).snapshot(6);
  await member.write(12).newEpoch().write(8).snapshot(6, 'gz');
  await member.write(15).snapshot(6, 'snappy');
  return member.write(10);
}

function saved(name: string, bytes: Buffer | string): string {
  const file = path.join(temporaryFolder(), name);
  fs.writeFileSync(file, bytes);
  return file;
}

function overwrite(file: string, offset: number, text: string): void {
  const bytes = fs.readFileSync(file);
  bytes.write(text, offset);
  fs.writeFileSync(file, bytes);
}

test.each([1, 2, 3, 4])('at each zxid and time of history %i, the tree equals the model', async (seed) => {
  const { dataDir, steps } = await history(seed, seed % 2 === 1);
  for (const [index, { zxid, timeMs, state }] of steps.entries()) {
    const opened = await open(dataDir, index % 3 === 0 ? { timeMs: timeMs + 999 * (index % 2) } : { zxid });
    expect(opened.state, formatZxid(zxid)).toEqual(state);
    expect(opened.facts).toMatchObject({ zxid: formatZxid(zxid), at: timeMs });
    expect(opened.kinds.filter((kind) => kind !== 'endsEarlier')).toEqual([]);
  }
  expect((await open(dataDir)).state).toEqual(steps.at(-1)!.state);
});

test('rejects a point outside the files and reports the available range', async () => {
  const member = await history(5);
  const { dataDir, steps } = member;
  fs.rmSync(steps[0]!.log);
  const range = new RegExp(`It has ${formatZxid(steps[30]!.zxid)} .* to ${formatZxid(steps.at(-1)!.zxid)} `);
  // The oldest snapshot begins after the 25th transaction, and has parts of six more.
  const points = [
    { zxid: steps[27]!.zxid },
    { zxid: steps.at(-1)!.zxid + 1n },
    { timeMs: firstMs },
    { timeMs: 2 ** 46 },
  ];
  for (const point of points) await expect(open(dataDir, point)).rejects.toThrow(range);
  expect((await open(dataDir, { zxid: steps[30]!.zxid })).state).toEqual(steps[30]!.state);
});

test('recognizes a snapshot by its content, and marks one taken during writes as fuzzy', async () => {
  const member = new MemberFolder(temporaryFolder(), 6).write(40);
  const { state, zxid } = member.steps.at(-1)!;
  for (const compression of ['none', 'gz', 'snappy'] as const) {
    const file = await member.snapshot(0, compression);
    expect(await open(file)).toMatchObject({ state, kinds: ['noLogs'] });
    const renamed = await open(saved('dump.bin', fs.readFileSync(file)));
    expect(renamed).toMatchObject({ state, facts: { zxid: formatZxid(zxid), file: 'dump.bin' } });
  }
  expect((await open(await member.write(1).snapshot(5))).kinds).toContain('fuzzy');
});

test('logs open from a separate folder, and without a snapshot', async () => {
  const { dataDir, folder, steps } = await history(7);
  const logDir = path.join(dataDir, 'datalog', 'version-2');
  fs.mkdirSync(logDir, { recursive: true });
  for (const log of new Set(steps.map(({ log }) => log)))
    fs.renameSync(log, path.join(logDir, path.basename(log)));
  const whole = { state: steps.at(-1)!.state, kinds: [] };
  const zooCfg = saved('zoo.cfg', `dataDir=${dataDir}\ndataLogDir=${path.dirname(logDir)}\n`);
  for (const opened of [open(folder, undefined, logDir), open(dataDir), open(zooCfg), open(logDir)])
    expect(await opened).toMatchObject(whole);
  fs.rmSync(path.join(logDir, path.basename(steps[0]!.log)));
  expect((await open(logDir)).kinds).toEqual(['missingStart']);
});

test('a damaged log ends the tree at the last transaction before the damage', async () => {
  for (const damage of ['logCutOff', 'logDamaged', 'gap'] as const) {
    const member = new MemberFolder(temporaryFolder(), 8);
    await member.write(10).snapshot();
    const { dataDir, steps } = member.write(10).rollLog().write(10).rollLog().write(10);
    const lost = steps[{ logCutOff: 35, logDamaged: 25, gap: 20 }[damage]]!;
    if (damage === 'logCutOff') fs.truncateSync(lost.log, lost.offset + 20);
    else if (damage === 'logDamaged') overwrite(lost.log, lost.offset + 30, 'garbage');
    else fs.rmSync(lost.log);
    const last = steps[steps.indexOf(lost) - 1]!;
    const { state, facts } = await open(dataDir);
    expect(state).toEqual(last.state);
    expect(facts.zxid).toBe(formatZxid(last.zxid));
    const offset = damage === 'gap' ? {} : { offset: lost.offset };
    expect(facts.notes[0]).toMatchObject({ kind: damage, zxid: formatZxid(last.zxid), ...offset });
    for (const point of [{ zxid: steps.at(-1)!.zxid }, { timeMs: lost.timeMs }])
      await expect(open(dataDir, point)).rejects.toThrow(`to ${formatZxid(last.zxid)} `);
  }
});

test('falls back from a damaged snapshot to an older one, or loads it up to the damage', async () => {
  const member = await history(9);
  fs.truncateSync(member.snapshots.at(-1)!, 100);
  expect(await open(member.dataDir)).toMatchObject({
    state: member.steps.at(-1)!.state,
    kinds: ['snapshotSkipped'],
  });
  const whole = member.write(900).steps.at(-1)!.state;
  for (const compression of ['none', 'gz', 'snappy'] as const) {
    const bytes = fs.readFileSync(await member.snapshot(0, compression));
    const { state, facts } = await open(saved('cut', bytes.subarray(0, bytes.length - 200)));
    const [note] = facts.notes;
    expect(note).toMatchObject({ kind: 'fileDamaged', count: facts.znodes });
    expect(state.has(note!.path!)).toBe(true);
    expect(state.size).toBeLessThan(whole.size);
    expect([...state]).toEqual([...state.keys()].map((znode) => [znode, whole.get(znode)]));
    if (compression === 'snappy') continue;
    bytes[compression === 'gz' ? bytes.length - 6 : bytes.indexOf('value ')]! ^= 1;
    const flipped = await open(saved('flipped', bytes));
    expect([flipped.state.size, flipped.kinds[0]]).toEqual([whole.size, 'fileDamaged']);
  }
});

test('a backup loads with its paths and stored Stats, even if it is truncated', async () => {
  const acl = [{ scheme: 'digest', id: 'ann:x=', permissions: ['READ'] }];
  const lines = (version: number, stat: object) =>
    [
      { format: 'zoodeck', version, root: '/apps/shop', at: '2026-01-31T12:00:00.000Z' },
      { path: '', data: null, acl, ...stat },
      { path: '/a', data: 'aGk=', acl, ephemeral: true },
      { path: '/b', data: '', acl: null, ttlMs: 5 },
      { path: '/c', data: '', acl, ephemeral: true },
      { end: true, nodes: 4 },
    ].map((line) => `${JSON.stringify(line)}\n`);
  const stat = { version: 3, cversion: 9, mtime: 1_769_860_800_000 };
  const backup = await open(saved('backup', gzipSync(lines(2, stat).join(''))));
  const { tree } = backup.database;
  expect(imageAt(tree, '/apps/shop')).toMatchObject({
    data: null,
    stat: { ...stat, mtime: BigInt(stat.mtime) },
  });
  expect(backup.state.get('/apps/shop/a')).toMatchObject({ value: 'hi', owner: 1n, acl: [{ perms: 1 }] });
  expect(backup.state.get('/apps/shop/c')).toMatchObject({ owner: 2n });
  expect([[...tree.ttls], backup.kinds]).toEqual([
    ['/apps/shop/b'],
    ['someStats', 'noKinds', 'noQuotas', 'unknownAcls'],
  ]);
  const cut = await open(saved('export', lines(1, {}).slice(0, 4).join('').slice(0, -9)));
  expect(cut.facts.notes).toMatchObject([
    { kind: 'fileDamaged', path: '/apps/shop/a', count: 2 },
    { kind: 'noStats' },
    { kind: 'noKinds' },
    { kind: 'noQuotas' },
  ]);
});

test('a backup without Stats gives each parent a counter beyond the numbers of its children', async () => {
  const lines = [
    { format: 'zoodeck', version: 1, root: '/queue' },
    ...['', '/n-0000000007', '/n-0000000005'].map((at) => ({ path: at, data: null, acl: null })),
    { end: true, nodes: 3 },
  ];
  const { database } = await open(saved('export', lines.map((line) => `${JSON.stringify(line)}\n`).join('')));
  expect(nextSequence(imageAt(database.tree, '/queue')!.stat)).toBe(8);
});

test('rejects unrecognized input with an error that names it', async () => {
  for (const bytes of ['', 'hello', '{"a":1}', gzipSync('hello'), Buffer.alloc(5_000, 0xff)])
    await expect(open(saved('other', bytes))).rejects.toThrow(/other is not a ZooKeeper snapshot/);
  await expect(open(saved('short', 'ZKSN1234'))).rejects.toThrow(/short has no readable znode/);
  await expect(open(temporaryFolder())).rejects.toThrow(/has no snapshots/);
  await expect(open(path.join(temporaryFolder(), 'none'))).rejects.toThrow(/does not exist/);
});

test.each([10, 11, 12])('the changes built from the logs of history %i match the model', async (seed) => {
  const member = await history(seed, seed !== 12);
  const session = member.openSession();
  member.create('/busy', '', session);
  for (let count = 0; count < 30; count += 1) member.set('/busy', String(count), session);
  const { dataDir, steps } = member;
  const folder = temporaryFolder();
  const files = (await findSource(dataDir)) as ServerFiles;
  expect(await buildHistory(files, folder, steps.at(-2)!.zxid, () => {})).toEqual({
    transactions: steps.length - 1,
    notes: [],
  });
  const expected = steps.slice(0, -1).flatMap(({ zxid, state }, index) => {
    const before = steps[index - 1]?.state ?? new Map<string, never>();
    return [...new Set([...before.keys(), ...state.keys()])]
      .filter((znode) => before.get(znode) !== state.get(znode))
      .map(
        (znode) =>
          [`${zxid} ${znode}`, [before.get(znode)?.value ?? null, state.get(znode)?.value ?? null]] as const,
      );
  });
  const reader = new HistoryReader(folder);
  const changes = [...reader.find({})].flat().map((change) => {
    const { before, after } = change.images();
    const values = [before && String(before.data), after && String(after.data)];
    return [`${change.zxid} ${change.path}`, values] as const;
  });
  reader.close();
  expect(new Map(changes)).toEqual(new Map(expected));
});

test('changes from before the oldest snapshot are listed too, and a missing log is a gap', async () => {
  const member = new MemberFolder(temporaryFolder());
  const session = member.openSession();
  member.create('/a', 'purged', session, false, annAcl);
  for (const value of ['one', 'two', 'lost', 'three']) {
    member.rollLog().set('/a', value, session);
    if (value !== 'two' && value !== 'three') await member.snapshot();
  }
  const { dataDir, steps } = member;
  for (const index of [0, 4]) fs.rmSync(steps[index]!.log);
  const folder = temporaryFolder();
  await buildHistory((await findSource(dataDir)) as ServerFiles, folder, steps.at(-1)!.zxid, () => {});
  const reader = new HistoryReader(folder);
  const changes = [...reader.find({})].flat().map(({ kind, images }) => {
    const { before, after } = images();
    return [kind, before?.data?.toString(), after?.data?.toString(), after?.acl];
  });
  reader.close();
  expect(changes.reverse()).toEqual([
    ['set', undefined, 'one', annAcl],
    ['set', 'one', 'two', annAcl],
    ['gap', undefined, undefined, undefined],
    ['set', 'lost', 'three', annAcl],
  ]);
});
