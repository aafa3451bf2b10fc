import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { formatZxid } from '@/lib/protocol/zxid';
import { lockFolder } from '@/server/storage/lock';
import { inspect, inspectionLines } from '@/server/tools/recover/inspect';
import { Random } from '@/tests/sim/random';
import { MemberFolder } from '../source/histories';
import { temporaryFolder } from '../storage/folders';
import { addLog, ensemble, fileOf, inspectAll, lastOf, memberAt, setEpoch } from './recover-members';

function overwrite(file: string, offset: number, bytes: Buffer): void {
  const content = fs.readFileSync(file);
  bytes.copy(content, offset);
  fs.writeFileSync(file, content);
}

interface Damage {
  readonly kinds: readonly string[];
  readonly loads: boolean;
  /** Returns the last remaining zxid, or nothing if that is the last one written. */
  readonly apply: (member: MemberFolder) => bigint | void;
}

const damage = (kinds: string, loads: boolean, apply: Damage['apply']): Damage => ({
  kinds: kinds.split(' ').filter(Boolean),
  loads,
  apply,
});

const damages: Readonly<Record<string, Damage>> = {
  nothing: damage('', true, () => {}),
  leftovers: damage('', true, (one) => fs.writeFileSync(fileOf(one, 'currentEpoch.tmp'), '2')),
  'an empty log': damage('logHeader', false, (one) => addLog(one, Buffer.alloc(0))),
  'a log of zeros': damage('logHeader', false, (one) => addLog(one, Buffer.alloc(4_096))),
  'a log of three bytes': damage('logHeader', false, (one) => addLog(one, Buffer.from('ZKL'))),
  'a wiped header': damage('logHeader', false, (one) =>
    overwrite(one.steps.at(-1)!.log, 0, Buffer.alloc(16)),
  ),
  'an old empty log': damage('logHeader', true, (one) => fs.truncateSync(one.steps[0]!.log)),
  'an empty log in the middle': damage('logHeader gap', false, (one) => {
    fs.truncateSync(one.steps[12]!.log);
    return one.steps[11]!.zxid;
  }),
  'a cut-off log': damage('logCutOff', true, ({ steps }) => {
    fs.truncateSync(steps.at(-1)!.log, steps.at(-1)!.offset + 20);
    return steps.at(-2)!.zxid;
  }),
  'a wrong checksum': damage('logDamaged', false, ({ steps }) => {
    overwrite(steps.at(-2)!.log, steps.at(-2)!.offset + 4, Buffer.of(1, 2, 3, 4));
    return steps.at(-3)!.zxid;
  }),
  'an empty snapshot': damage('snapshotDamaged', true, (one) => fs.truncateSync(one.snapshots[1]!)),
  'only cut-off snapshots': damage('snapshotDamaged snapshotDamaged', false, (one) => {
    for (const file of one.snapshots) fs.truncateSync(file, 100);
  }),
  'snapshots without their last bytes': damage('snapshotDamaged snapshotDamaged', false, (one) => {
    for (const file of one.snapshots) fs.truncateSync(file, fs.statSync(file).size - 7);
  }),
  'no snapshot': damage('noSnapshot', false, (one) => one.snapshots.forEach((file) => fs.rmSync(file))),
  'an old epoch': damage('epoch', false, (one) => void setEpoch(one, 1)),
  'an old epoch with its .tmp file': damage('', true, (one) => {
    fs.renameSync(fileOf(one, 'currentEpoch'), fileOf(one, 'currentEpoch.tmp'));
    fs.writeFileSync(fileOf(one, 'currentEpoch'), '1');
  }),
  'an empty epoch file': damage('epoch', false, (one) => fs.truncateSync(fileOf(one, 'currentEpoch'))),
  'a lost volume': damage('noData', false, (one) => {
    fs.rmSync(one.dataDir, { recursive: true });
    return 0n;
  }),
};

const contentOf = (root: string): string[] =>
  fs.readdirSync(root, { recursive: true, encoding: 'utf8' }).map((name) => {
    const { size, mtimeMs } = fs.statSync(path.join(root, name));
    return `${name} ${size} ${mtimeMs}`;
  });

test.each(Object.keys(damages))(
  'the reported errors and the newest folder match the model, with %s',
  async (name) => {
    const random = new Random(Object.keys(damages).indexOf(name) + 1);
    const root = temporaryFolder();
    const members = await ensemble([random.int(4, 7), random.int(4, 7), random.int(4, 7)], root);
    const chosen = random.shuffled([name, random.pick(Object.keys(damages)), 'nothing']);
    const model = members.map((member, at) => {
      const { kinds, loads, apply } = damages[chosen[at]!]!;
      return { folder: member.dataDir, kinds, loads, last: apply(member) ?? lastOf(member) };
    });
    const before = contentOf(root);
    const result = await inspectAll(members);
    expect(contentOf(root)).toEqual(before);
    expect(
      result.members.map(({ folder, loads, lastZxid, faultDetails }) => ({
        folder,
        kinds: faultDetails.map(({ kind }) => kind),
        loads,
        last: BigInt(lastZxid),
      })),
    ).toEqual(model);
    const rank = ({ last, loads, kinds }: (typeof model)[number]): bigint =>
      last * 4n + (loads ? 2n : 0n) + (kinds.length === 0 ? 1n : 0n);
    const best = model.reduce((max, one) => (rank(one) > rank(max) ? one : max));
    expect(result.newest).toBe(best.folder);
    expect(result.action).not.toBe('check');
  },
);

describe('the newest data', () => {
  /** Two members went on in epoch 3 without the last write of the first. */
  async function withDroppedWrite(laterWrites: number): Promise<MemberFolder[]> {
    const members = await ensemble([5, 5, 5]);
    const [session] = members.map((member) => member.openSession());
    members[0]!.create('/dropped', '', session!);
    for (const member of members.slice(1)) {
      const own = setEpoch(member.newEpoch(), 3).openSession();
      for (let count = 0; count < laterWrites; count += 1) member.create(`/later-${count}`, '', own);
    }
    return members;
  }

  test("is not a former leader's last write, which is offered as an alternative", async () => {
    const members = await withDroppedWrite(2);
    const result = await inspectAll(members);
    expect(result).toMatchObject({ newest: members[1]!.dataDir, action: 'start' });
    expect(result.warnings).toEqual([expect.stringMatching(/never acknowledged.*the same in both cases/)]);
    expect(result.steps.find(({ kind }) => kind === 'build')).toMatchObject({ when: 'chosen', members: [0] });
  });

  test('is in the earlier epoch if the later one has changed nothing', async () => {
    const members = await withDroppedWrite(0);
    expect(await inspectAll(members)).toMatchObject({ newest: members[0]!.dataDir, action: 'build' });
  });

  test('is left to the operator if both sides have committed writes', async () => {
    const members = await withDroppedWrite(2);
    members[0]!.create('/by-a-new-session', '', members[0]!.openSession());
    const { action, steps } = await inspectAll(members);
    const sources = steps.filter(({ kind }) => kind === 'build').flatMap((one) => one.members);
    expect([action, sources]).toEqual(['check', [0, 1]]);
  });

  test('is not in a folder with a new epoch file that has lost its logs', async () => {
    const [whole, robbed] = await ensemble([5, 5]);
    setEpoch(robbed!, 3);
    for (const at of [12, -1]) fs.rmSync(robbed!.steps.at(at)!.log);
    expect((await inspectAll([robbed!, whole!])).newest).toBe(whole!.dataDir);
  });

  test('is null if all folders are empty', async () => {
    const root = temporaryFolder();
    expect(await inspect([root, path.join(root, 'gone')])).toMatchObject({ newest: null, action: 'restore' });
  });

  test('cannot be chosen among different histories', async () => {
    const [member] = await ensemble([5]);
    const other = new MemberFolder(temporaryFolder()).newEpoch().write(9);
    const result = await inspectAll([member!, other]);
    expect(result.action).toBe('check');
    expect(result.steps.filter(({ kind }) => kind === 'build' || kind === 'start')).toMatchObject([
      { kind: 'build', when: 'chosen' },
      { kind: 'build', when: 'chosen' },
    ]);
  });

  /** Inspects the folders as if their logs had been purged: no transaction shows whether they share a history. */
  async function actionWithoutMarks(members: readonly MemberFolder[]): Promise<string> {
    const reports = (await inspectAll(members)).members.map((one) => ({
      ...one,
      marks: {},
      lastWriteAt: null,
    }));
    const file = path.join(temporaryFolder(), 'report.json');
    fs.writeFileSync(file, JSON.stringify({ members: reports }));
    return (await inspect([file])).action;
  }

  test.each([1, 2, 3, 4, 5, 6])(
    'is not taken from members that restarted empty, in history %i',
    async (seed) => {
      const history = (writes: number) => new MemberFolder(temporaryFolder(), seed).write(writes);
      const survivor = history(40);
      const later = history(40)
        .newEpoch()
        .write(seed * 5);
      const emptied = history(0);
      emptied.newEpoch().write(seed * 5);
      for (const member of [survivor, later, emptied]) await member.snapshot();
      expect(await actionWithoutMarks([survivor, later])).not.toBe('check');
      expect(await actionWithoutMarks([survivor, emptied])).toBe('check');
    },
  );
});

test('reports an entry above jute.maxbuffer, with the value to set', async () => {
  const [member] = await ensemble([3]);
  member!.create('/big', 'x'.repeat(3_000_000), member!.openSession());
  const result = await inspectAll([member!]);
  expect(result.members[0]).toMatchObject({ loads: false, lastZxid: formatZxid(lastOf(member!)) });
  expect(result.members[0]!.faults.join()).toMatch(/on \/big has 30000\d\d bytes.*-Djute\.maxbuffer=3145728/);
  expect(result.steps.map(({ kind }) => kind)).not.toContain('resync');
  expect((await inspect([member!.dataDir], { maxBuffer: 3_145_728 })).members[0]!.faults).toEqual([]);
  const config = path.join(temporaryFolder(), 'zoo.cfg');
  fs.writeFileSync(config, `dataDir=${member!.dataDir}\njute.maxbuffer=0x300000\n`);
  const [configured] = (await inspect([config])).members;
  expect(configured).toMatchObject({ folder: config, loads: true, faults: [] });
  expect(configured!.notes.join()).toContain('Apache ignores that key');
});

test('suggests --log-dir for a separate dataLogDir, and reads it', async () => {
  const [member] = await ensemble([3]);
  const logDir = temporaryFolder();
  for (const log of new Set(member!.steps.map((step) => step.log)))
    fs.renameSync(log, path.join(logDir, path.basename(log)));
  expect((await inspectAll([member!])).warnings.join()).toContain('--log-dir');
  const [report] = (await inspect([member!.dataDir], { logDir: [logDir] })).members;
  expect(report).toMatchObject({ loads: true, faults: [], lastZxid: formatZxid(lastOf(member!)) });
  await expect(inspect([member!.dataDir, logDir], { logDir: [logDir] })).rejects.toThrow('once for each');
});

test('detects a running member, and does not count a recorder as a voter', async () => {
  const [member] = await ensemble([3]);
  const recorder = temporaryFolder();
  await memberAt(path.join(recorder, 'tree'), 2, 5);
  fs.mkdirSync(path.join(recorder, 'changes'));
  const lock = lockFolder(member!.folder, () => {});
  const result = await inspect([member!.dataDir, recorder]).finally(() => lock.release());
  expect(result).toMatchObject({
    members: [{ isRunning: true, loads: true, faults: [] }, { isRecorder: true }],
    newest: recorder,
    action: 'resyncOrBuild',
  });
});

test('combines saved reports, also in the encodings that editors and shells use', async () => {
  const members = await ensemble([5, 8, 6]);
  const encodings = [
    (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
    (text: string) => `\ufeff${text}`,
  ];
  const files = encodings.map((_, at) => path.join(temporaryFolder(), `${at}.json`));
  for (const [at, encode] of encodings.entries()) {
    const [one] = (await inspectAll([members[at]!])).members;
    const report = { members: [{ ...one, folder: '/data', host: `zk${at}` }] };
    fs.writeFileSync(files[at]!, encode(JSON.stringify(report, null, 2).replaceAll('\n', '\r\n')));
  }
  const result = await inspect([...files, members[2]!.dataDir]);
  expect(result).toMatchObject({ newest: '/data', newestIndex: 1, newestHost: 'zk1', action: 'start' });
  expect(inspectionLines(result).join('\n')).toContain(
    `Newest data: /data (myid 2, on zk1, from ${files[1]})`,
  );
  fs.writeFileSync(
    files[0]!,
    '{"members": [{"folder": "/data", "loads": true, "lastZxid": 7, "faults": []}]}',
  );
  await expect(inspect(files)).rejects.toThrow('members.0.lastZxid');
  await expect(inspect([`${files[0]}.json`])).rejects.toThrow('does not exist');
});

test('suggests the recorder if the members have started empty', async () => {
  const members = [1, 2, 3].map((id) => ({ id, member: new MemberFolder(temporaryFolder()) }));
  for (const { id, member } of members) {
    fs.writeFileSync(path.join(member.dataDir, 'myid'), `${id}\n`);
    member.openSession();
    await setEpoch(member, 1).snapshot();
  }
  const result = await inspectAll(members.map(({ member }) => member));
  expect(result.warnings).toEqual([expect.stringContaining("has only ZooKeeper's own znodes")]);
  expect(result.steps[1]!.text).toMatch(/keep every member stopped.*recorder/);
  expect(inspectionLines(result).join()).not.toContain('No folder has to be replaced');
  expect((await inspectAll(await ensemble([5, 5, 5]))).warnings).toEqual([]);
});
