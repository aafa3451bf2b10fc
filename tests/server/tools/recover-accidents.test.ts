import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { formatZxid } from '@/lib/protocol/zxid';
import { build, type BuildRequest } from '@/server/recover/build';
import { findSource } from '@/server/source/find';
import { newDatabase } from '@/server/source/source';
import { listLogs } from '@/server/storage/blocking';
import { printHistory } from '@/server/tools/data/history-print';
import { dataLocationOf } from '@/server/tools/data/data-location';
import { LineOutput } from '@/lib/command/output';
import { membersOf } from '@/server/tools/recover/build-options';
import { inspect, inspectionLines } from '@/server/tools/recover/inspect';
import {
  accidents,
  checksumsIn,
  gzip,
  inner,
  logsOf,
  moveInto,
  runRepairs,
  snapshotsOf,
  type Volumes,
} from '@/tests/support/accidents';
import { MemberFolder } from '../source/histories';
import { openStorage, storageSettings, temporaryFolder } from '../storage/folders';

const lastOf = ({ steps }: MemberFolder): string => formatZxid(steps.at(-1)!.zxid);

const dryRun = (source: string, request: Partial<BuildRequest> = {}) =>
  build({ source, ids: [1], isDryRun: true, nowMs: Date.now(), ...request });

const reportOn = async (given: string, logDir?: string) =>
  (await inspect([given], logDir === undefined ? {} : { logDir: [logDir] })).members[0]!;

async function staged(seed = 1): Promise<Volumes & { root: string; config: string; member: MemberFolder }> {
  const root = path.join(temporaryFolder(), "it's $HOME");
  const dataDir = path.join(root, 'data');
  const logDir = path.join(root, 'logs');
  const config = path.join(root, 'zoo.cfg');
  const member = new MemberFolder(dataDir, seed);
  await member.write(6).snapshot();
  await member.write(6).snapshot();
  member.write(6).newEpoch().write(6);
  for (const name of ['currentEpoch', 'acceptedEpoch']) fs.writeFileSync(path.join(member.folder, name), '2');
  fs.writeFileSync(path.join(dataDir, 'myid'), '5\n');
  fs.writeFileSync(config, `dataDir=${dataDir}\ndataLogDir=${logDir}\n`);
  moveInto(
    listLogs(member.folder).map((log) => log.path),
    inner(logDir),
  );
  return { root, dataDir, logDir, config, member };
}

test.each(Object.keys(accidents))(
  'the repair restores the folders and keeps every file, with %s',
  async (name) => {
    const scene = await staged(Object.keys(accidents).indexOf(name) + 1);
    const { root, dataDir, logDir, config, member } = scene;
    const { lastZxid, znodes, myid, currentEpoch, logs, snapDir } = await reportOn(config);
    const whole = { lastZxid, znodes, myid, currentEpoch, logs, snapDir, logDir: inner(logDir) };
    expect(lastZxid).toBe(lastOf(member));
    accidents[name]!.apply(scene);
    const before = checksumsIn(root);
    const reports = [await reportOn(dataDir, logDir), await reportOn(config)];
    for (const report of reports) {
      expect(report).toMatchObject({ ...whole, loads: false });
      expect(report.faultDetails.map(({ kind }) => kind).join(' ')).toBe(accidents[name]!.kinds);
    }
    const built = await dryRun(config).then(
      ({ zxid }) => zxid,
      ({ message }: Error) => message,
    );
    expect(built).toMatch(
      /compressed (new|log i|log u)|only compressed|tar|gunzip/.test(name) ? / is compressed/ : lastZxid,
    );
    expect(checksumsIn(root)).toEqual(before);
    runRepairs(reports[0]!);
    expect(checksumsIn(root)).toEqual(expect.arrayContaining(before));
    expect(await reportOn(config)).toMatchObject({ ...whole, loads: true, faults: [] });
  },
);

describe('files of two histories are never mixed', () => {
  test('if a server has continued without a misplaced log', async () => {
    const scene = await staged();
    const rival = new MemberFolder(temporaryFolder()).write(3).newEpoch().write(2).steps.at(-1)!.log;
    moveInto([rival], inner(scene.dataDir));
    expect((await reportOn(scene.config)).faultDetails).toMatchObject([{ kind: 'otherData', repair: null }]);
    await expect(dryRun(scene.config)).rejects.toThrow('different transactions with the same zxid');
  });

  test("if --log-dir names another member's dataDir", async () => {
    const scene = await staged();
    const other = await staged();
    fs.writeFileSync(path.join(other.dataDir, 'myid'), '6');
    const { faults, faultDetails } = await reportOn(scene.dataDir, other.dataDir);
    expect(faults.join()).toContain('the folders of two members');
    expect(faultDetails.filter(({ repair }) => repair !== null)).toEqual([]);
  });

  test('if a server has started empty above its files', async () => {
    const dataDir = temporaryFolder();
    const old = new MemberFolder(inner(dataDir));
    await old.write(20).snapshot();
    await new MemberFolder(dataDir, 2).write(4).snapshot();
    expect((await reportOn(dataDir)).faultDetails).toMatchObject([{ kind: 'otherData', repair: null }]);
    await expect(dryRun(dataDir)).rejects.toThrow(`Name one of them: ${old.folder}, ${inner(dataDir)}`);
    expect((await dryRun(old.folder)).zxid).toBe(lastOf(old));
    expect((await dryRun(inner(dataDir))).zxid).toBe('0x100000004');
  });

  test('if the dataDir also has an older backup', async () => {
    const scene = await staged();
    await new MemberFolder(path.join(scene.dataDir, 'backup')).write(6).snapshot();
    expect(await reportOn(scene.config)).toMatchObject({ loads: true, faults: [] });
  });
});

test('an old compressed log matters only for the points that need it', async () => {
  const scene = await staged();
  const at = { zxid: scene.member.steps[7]!.zxid };
  gzip(logsOf(scene)[0]!);
  expect((await dryRun(scene.config)).zxid).toBe(lastOf(scene.member));
  expect((await dryRun(scene.config, { at })).zxid).toBe(formatZxid(at.zxid));
  await expect(findSource(scene.config, { at: { zxid: '0x100000002' } })).rejects.toThrow('is compressed');
  expect(await reportOn(scene.config)).toMatchObject({ loads: true, faultDetails: [{ kind: 'renamed' }] });
});

test.each([
  ['.gz', (log: Buffer) => log.subarray(0, -12)],
  ['.xz', () => Buffer.from('fd377a585a000102', 'hex')],
  ['.enc', () => Buffer.of(1, 2, 3)],
])('nothing is decided if the newest log is a %s file that cannot be unpacked', async (suffix, damage) => {
  const scene = await staged();
  const other = await staged();
  const file = logsOf(scene).at(-1)! + suffix;
  gzip(logsOf(scene).at(-1)!, file);
  fs.writeFileSync(file, damage(fs.readFileSync(file)));
  const result = await inspect([scene.config, other.config]);
  expect(result).toMatchObject({
    action: 'check',
    newest: null,
    steps: [{ kind: 'copy' }, { kind: 'inspect' }],
  });
  expect(inspectionLines(result).join('\n')).toContain(
    `cannot be read\n  Problem: ${file} cannot be unpacked`,
  );
  await expect(dryRun(scene.config)).rejects.toThrow(file);
});

test('a 3.4 folder without a snapshot is healthy, unless its first log is missing', async () => {
  const member = new MemberFolder(temporaryFolder(), 1, false).write(9).newEpoch().write(9);
  const { action, members } = await inspect([member.dataDir]);
  expect([action, members[0]]).toMatchObject([
    'start',
    { loads: true, faults: [], lastZxid: lastOf(member) },
  ]);
  expect(members[0]!.notes.join()).toContain('snapshot.trust.empty=true');
  fs.rmSync(member.steps[0]!.log);
  expect(await reportOn(member.dataDir)).toMatchObject({ loads: false, isPartial: true });
});

test('the members of a zoo.cfg and its dynamic file are reported and built, with the observers', async () => {
  const { config, root } = await staged();
  const lines = 'server.0=a:1:2\nserver.5=b:1:2:participant;2181\nserver.9=c:1:2:observer;2181\n';
  fs.writeFileSync(path.join(root, 'zoo.cfg.dynamic.1'), lines);
  fs.appendFileSync(config, 'dynamicConfigFile=/elsewhere/zoo.cfg.dynamic.1\n');
  expect(await reportOn(config)).toMatchObject({ voters: [{ id: '0' }, { id: '5' }], observerIds: ['9'] });
  expect([membersOf(config, {}), membersOf(config, { members: '1' })]).toEqual([
    { ids: [0, 5, 9] },
    { ids: [1] },
  ]);
});

test.each([
  ['server.0=a:1:2\nserver.9=c:1:2:observer', ['0', '9']],
  ['server.2=a:1:2', ['1', '2', '3']],
])('a build from a folder whose tree lists %j writes the members %j', async (lines, names) => {
  const member = new MemberFolder(temporaryFolder()).write(3);
  member.reconfigure(lines);
  const out = path.join(temporaryFolder(), 'out');
  await dryRun(member.dataDir, { ...membersOf(member.dataDir, {}), out, isDryRun: false });
  expect(fs.readdirSync(out)).toEqual(names);
});

test('history is incomplete without its oldest log, and refused without a later one', async () => {
  const scene = await staged();
  const complaints: string[] = [];
  const options = { path: '/unused', from: 0n, to: 1n << 60n, isJson: false };
  const out = new LineOutput(1);
  const history = () =>
    printHistory(dataLocationOf(scene.config), options, out, (text) => void complaints.push(text));
  gzip(logsOf(scene)[0]!);
  expect([await history(), complaints[0]]).toEqual([false, expect.stringContaining('.gz was compressed')]);
  gzip(logsOf(scene).at(-1)!);
  await expect(history()).rejects.toThrow('log.200000001.gz was compressed');
});

test('the server refuses to start only without a renamed file that it needs', async () => {
  const scene = await staged();
  const start = async (): Promise<string> => {
    const { storage } = openStorage(storageSettings(scene.dataDir, { dataLogDir: scene.logDir }));
    try {
      return formatZxid((await storage.recover(newDatabase(true))).zxid);
    } finally {
      await storage.close();
    }
  };
  gzip(logsOf(scene)[0]!);
  fs.copyFileSync(logsOf(scene).at(-1)!, `${logsOf(scene).at(-1)}.bak`);
  expect(await start()).toBe(lastOf(scene.member));
  fs.rmSync(logsOf(scene).at(-1)!);
  await expect(start()).rejects.toThrow('log.200000001.bak was compressed or renamed');
  fs.rmSync(scene.logDir, { recursive: true });
  for (const file of snapshotsOf(scene)) fs.renameSync(file, `${file}.old`);
  await expect(start()).rejects.toThrow('.old was compressed or renamed');
});

describe('a tree that was replaced', () => {
  /** An application's znodes, in an ensemble that began empty in this epoch. */
  function treeIn(epoch: number, top: string, count: number, afterSeconds = 0): MemberFolder {
    const member = new MemberFolder(temporaryFolder());
    member.steps.length = afterSeconds;
    for (let at = 1; at < epoch; at += 1) member.newEpoch();
    const session = member.openSession();
    member.create(top, '', session);
    for (let at = 0; at < count; at += 1) member.create(`${top}/n${at}`, '', session);
    return member;
  }

  /** `member` gets a snapshot from `leader`, and logs its next transactions. */
  async function join(member: MemberFolder, leader: MemberFolder): Promise<void> {
    const snapshot = await leader.snapshot();
    moveInto([snapshot, leader.write(4).steps.at(-1)!.log], member.folder);
  }

  async function expectEarlier({ dataDir }: MemberFolder, trees: [zxid: string, znodes: number][]) {
    const { earlierTrees, notes } = await reportOn(dataDir);
    expect(earlierTrees.map(({ zxid, znodes }) => [zxid, znodes])).toEqual(trees);
    const { warnings } = await dryRun(dataDir);
    expect(warnings.map(({ message }) => message).join()).toContain(`--at ${trees[0]![0]} `);
    for (const [zxid, znodes] of trees) {
      expect(notes.join()).toContain(`--at ${zxid} `);
      expect((await dryRun(dataDir, { at: { zxid: BigInt(zxid) } })).znodes).toBe(znodes);
    }
  }

  test.each(['logs', 'a snapshot', 'both'])(
    'is found in %s, also if its paths were created again',
    async (form) => {
      const member = treeIn(1, '/app', 20);
      if (form !== 'logs') await member.snapshot();
      if (form === 'a snapshot') fs.rmSync(member.steps[0]!.log);
      await join(member, treeIn(2, '/app', 30));
      await expectEarlier(member, [[lastOf(member), 25]]);
    },
  );

  test('is found behind later elections and a second replacement', async () => {
    const member = treeIn(1, '/app', 20);
    const second = treeIn(2, '/b', 3);
    const third = treeIn(3, '/c', 3);
    await join(member, second);
    await join(member, third);
    for (let count = 0; count < 20; count += 1) await join(member, third.newEpoch().write(3));
    const { earlierTrees } = await reportOn(member.dataDir);
    expect(earlierTrees.map(({ zxid }) => zxid)).toEqual([lastOf(second), lastOf(member)]);
  });

  test('is found if the server went on with lower zxids', async () => {
    const member = treeIn(5, '/app', 20);
    const later = treeIn(1, '/other', 0, 100);
    await member.snapshot();
    moveInto([later.steps.at(-1)!.log], member.folder);
    await expectEarlier(member, [
      [lastOf(later), 5],
      [lastOf(member), 25],
    ]);
  });

  test('is found in a snapshot that was taken during writes, and is then uncertain', async () => {
    const member = treeIn(1, '/app', 20);
    const zxid = lastOf(member);
    await member.snapshot(5);
    for (const log of listLogs(member.folder)) fs.rmSync(log.path);
    await join(member, treeIn(2, '/other', 3));
    expect((await reportOn(member.dataDir)).earlierTrees).toMatchObject([{ zxid }]);
    const { znodes, isUncertain } = await dryRun(member.dataDir, { at: { zxid: BigInt(zxid) } });
    expect([znodes > 20, isUncertain]).toEqual([true, true]);
  });

  test('is found if an older build was copied over it', async () => {
    const member = treeIn(1, '/app', 40);
    const out = path.join(temporaryFolder(), 'out');
    await dryRun(member.dataDir, { out, isDryRun: false, at: { zxid: member.steps[5]!.zxid } });
    fs.cpSync(path.join(out, '1'), member.dataDir, { recursive: true });
    await expectEarlier(member, [[lastOf(member), 45]]);
  });

  test.each([1, 2, 3, 4, 5, 6, 7, 8])(
    'is not reported for a follower that fell behind in history %i',
    async (seed) => {
      const member = new MemberFolder(temporaryFolder(), seed);
      for (let round = 0; round < 4; round += 1) {
        await member.write(seed * 2).snapshot(seed % 3);
        const missed = (round === seed % 4 ? member.newEpoch() : member)
          .rollLog()
          .write(25)
          .steps.at(-1)!.log;
        await member.snapshot();
        fs.rmSync(missed);
      }
      const { earlierTrees, notes } = await reportOn(member.write(3).dataDir);
      expect([earlierTrees, notes]).toEqual([[], []]);
    },
  );
});

test('a snapshot that a user compressed with gzip is a regular one', async () => {
  const scene = await staged();
  for (const file of snapshotsOf(scene)) gzip(file);
  expect(await reportOn(scene.config)).toMatchObject({ loads: true, faults: [] });
});
