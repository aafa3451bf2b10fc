import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { build } from '@/server/recover/build';
import { stampOf } from '@/server/tools/recover/advice-commands';
import { inspect, inspectionOf } from '@/server/tools/recover/inspect';
import { parseReports, type MemberReport } from '@/server/tools/recover/inspect-report';
import { MemberFolder } from '../source/histories';
import { temporaryFolder } from '../storage/folders';
import { addLog, ensemble, inspectAll, setEpoch } from './recover-members';

describe('the next step', () => {
  const commandsOf = ({ steps }: Awaited<ReturnType<typeof inspect>>, kind: string) =>
    steps.filter((one) => one.kind === kind).flatMap((one) => one.commands);

  test('copies the folders, and moves a damaged one aside when the others serve', async () => {
    const members = await ensemble([5, 5, 5], path.join(temporaryFolder(), "it's $HOME"));
    addLog(members[1]!, Buffer.alloc(0));
    const files = fs.readdirSync(members[1]!.folder);
    const result = await inspectAll(members);
    expect(result.action).toBe('resync');
    expect(result.steps.map(({ kind, members: whom }) => `${kind} ${whom.join()}`)).toEqual([
      'copy 0,1,2',
      'stop 1',
      'start 0,2',
      'resync 1',
      'verify 0',
    ]);
    // An interrupted copy is completed, and a complete one is never overwritten.
    fs.mkdirSync(`${members[1]!.folder}.copy-${stampOf(result.members[1]!.inspectedAt!)}.part`);
    execFileSync('sh', [
      '-ec',
      ['copy', 'resync', 'copy'].flatMap((kind) => commandsOf(result, kind)).join('\n'),
    ]);
    const [, ...folders] = fs.readdirSync(members[1]!.dataDir).sort();
    expect(folders.map((name) => fs.readdirSync(path.join(members[1]!.dataDir, name)))).toEqual([
      [],
      files,
      files,
    ]);
  });

  test('builds from the only survivor of three, and installs nothing before the build', async () => {
    const members = await ensemble([5, 5, 5]);
    for (const lost of members.slice(1)) fs.rmSync(lost.folder, { recursive: true });
    const result = await inspectAll(members);
    const [command] = commandsOf(result, 'build');
    const installs = commandsOf(result, 'install');
    const [out] = /recovered-\d{8}T\d{6}Z/.exec(command!)!;
    expect(command).toBe(`zkData recover build ${members[0]!.folder} --out ${out} --ids 1,2,3`);
    expect(result.warnings.join()).toContain('Two empty members');
    const cwd = temporaryFolder();
    execFileSync('sh', ['-c', `${installs.join('\n')}\ntrue`], { cwd, stdio: 'ignore' });
    expect((await inspectAll(members)).members[0]!.lastZxid).toBe(result.members[0]!.lastZxid);
    await build({
      source: members[0]!.folder,
      out: path.join(cwd, out),
      ids: [1, 2, 3],
      nowMs: Date.now(),
    });
    execFileSync('sh', ['-ec', installs.join('\n')], { cwd });
    for (const install of installs)
      expect(() => execFileSync('sh', ['-ec', install], { cwd, stdio: 'pipe' })).toThrow('File exists');
    const after = await inspectAll(members);
    expect([after.action, ...after.members.flatMap(({ faults }) => faults)]).toEqual(['start']);
  });

  test('names the member that starts first if a quorum lacks the last write', async () => {
    const members = await ensemble([5, 5, 5]);
    members[2]!.create('/last', '', members[2]!.openSession());
    const { steps } = await inspectAll(members);
    expect(steps.map(({ kind, members: whom }) => `${kind} ${whom.join()}`)).toEqual([
      'copy 0,1,2',
      'stop 1',
      'start 2,0',
      'start 1',
      'verify 2',
    ]);
    expect(steps[2]!.text).toContain(`Start ${members[2]!.dataDir} first`);
  });

  test('starts a single member only after it was compared with the others', async () => {
    const { steps } = await inspectAll(await ensemble([5]));
    expect(steps.map(({ kind, when }) => `${kind} ${when}`)).toEqual([
      'copy always',
      'inspect always',
      'compare always',
      'start compared',
      'stop notCompared',
      'build notCompared',
      'install notCompared',
      'verify always',
    ]);
  });

  test('replaces no member while some of its files are unread, or of another history', async () => {
    const [first, ...others] = (await inspectAll(await ensemble([5, 5, 5]))).members;
    const fault = { kind: 'otherData', startsOn: [], losesData: false, repair: null };
    for (const change of [{ isUnread: true }, { faultDetails: [fault] }]) {
      const { action, steps } = inspectionOf([{ ...first!, loads: false, ...change }, ...others]);
      expect([action, ...steps.map(({ kind }) => kind)]).toEqual(['check', 'copy', 'inspect']);
    }
  });

  test('names folders that were moved aside before it gives up their data', async () => {
    const members = await ensemble([8, 8, 5]);
    for (const { folder } of members.slice(0, 2)) fs.renameSync(folder, `${folder}.1`);
    const { steps } = await inspectAll(members);
    expect(steps[1]).toMatchObject({
      kind: 'inspect',
      text: expect.stringContaining(`${members[1]!.folder}.1`),
    });
    const again = await inspect([...members.map(({ dataDir }) => dataDir), `${members[1]!.folder}.1`]);
    expect(commandsOf(again, 'build')).toEqual([expect.stringContaining(`build ${members[1]!.folder}.1 `)]);
  });

  test('warns if damaged members have seen a later epoch than the source', async () => {
    const members = await ensemble([5, 5, 5]);
    for (const member of members.slice(1)) addLog(setEpoch(member, 3), Buffer.alloc(0));
    for (const { steps } of members.slice(1)) fs.rmSync(steps.at(-1)!.log);
    expect((await inspectAll(members)).warnings.join()).toContain(
      `an epoch that ${members[0]!.dataDir} has not seen`,
    );
  });

  test('offers an earlier tree also among different histories', async () => {
    const [member] = await ensemble([5]);
    const [one, other] = (
      await inspectAll([member!, new MemberFolder(temporaryFolder()).newEpoch().write(9)])
    ).members;
    const result = inspectionOf([
      { ...one!, earlierTrees: [{ zxid: '0x12f', at: null, znodes: 300 }] },
      other!,
    ]);
    expect([result.action, commandsOf(result, 'build').at(-1)]).toEqual([
      'check',
      expect.stringContaining('--at 0x12f'),
    ]);
  });

  test("takes level members for one history, although one has a replaced tree's old logs", async () => {
    const [first, ...others] = (await inspectAll(await ensemble([5, 5, 5]))).members;
    const marks = Object.fromEntries(Object.keys(first!.marks).map((zxid) => [zxid, 1]));
    expect(inspectionOf([{ ...first!, marks }, ...others]).action).toBe('start');
  });

  test("takes the members' addresses from their zoo.cfg", async () => {
    const servers = [1, 2, 3]
      .map((id) => `server.${id}=${id === 3 ? '[::1]' : `zk${id}`}:2888:3888\n`)
      .join('');
    const configs = (await ensemble([5, 5, 5])).map(({ dataDir }, at) => {
      fs.writeFileSync(`${dataDir}.cfg`, `dataDir=${dataDir}\nclientPort=${2181 + at}\n${servers}`);
      return `${dataDir}.cfg`;
    });
    expect(commandsOf(await inspect(configs), 'verify').join()).toContain('zk1:2181,zk2:2182,[::1]:2183');
  });

  test('ends with a check that can pass if the newest folder has no logs', async () => {
    const reports = (await inspectAll(await ensemble([5, 5, 5]))).members.map((one) => ({ ...one, logs: 0 }));
    expect(commandsOf(inspectionOf(reports), 'verify')).toEqual([
      'zkData recover verify HOST:PORT,HOST:PORT',
    ]);
  });

  test('builds for observers that were not inspected', async () => {
    const [report] = (await inspectAll(await ensemble([5]))).members;
    const voters = ['1', '5', '9'].map((id) => ({ id, peer: `zk${id}:2888:3888`, client: null }));
    const result = inspectionOf([{ ...report!, voters, observerIds: ['12'] }]);
    expect(commandsOf(result, 'build')).toEqual([expect.stringMatching(/ --ids 1,5,9,12$/)]);
  });

  test('starts nothing if only a minority has the built folders', async () => {
    const members = await ensemble([5, 5, 5]);
    const out = path.join(temporaryFolder(), 'out');
    await build({ source: members[0]!.folder, out, ids: [1, 2, 3], nowMs: Date.now() });
    const withBuilt = (count: number) =>
      inspect(members.map(({ dataDir }, at) => (at < count ? path.join(out, `${at + 1}`) : dataDir)));
    const half = await withBuilt(1);
    expect([half.action, half.warnings.at(-1)]).toEqual(['check', expect.stringContaining('are a quorum')]);
    expect((await withBuilt(2)).action).toBe('start');
  });

  test('keeps a damaged folder that has the newest writes', async () => {
    const members = await ensemble([5, 8, 5]);
    addLog(members[1]!, Buffer.alloc(0));
    expect(await inspectAll(members)).toMatchObject({ newest: members[1]!.dataDir, action: 'build' });
  });

  test('assumes nothing about members that were not given, and counts a copy once', async () => {
    const [intact, damaged] = await ensemble([5, 5]);
    addLog(damaged!, Buffer.alloc(0));
    expect((await inspectAll([damaged!])).action).toBe('resyncOrBuild');
    const result = await inspectAll([intact!, intact!, damaged!]);
    expect(result.action).toBe('resyncOrBuild');
    expect(result.warnings.join()).toContain('the same myid 1');
  });
});

describe('running members with damaged folders', () => {
  type State = 'damaged' | 'intact' | 'stopped';

  /** `damaged` and `intact` members run. */
  async function reportsOf(states: readonly State[], size = states.length): Promise<MemberReport[]> {
    const members = await ensemble(states.map(() => 8));
    for (const { steps } of members.filter((_, at) => states[at] === 'damaged')) {
      const { log, offset } = steps.at(-4)!;
      const bytes = fs.readFileSync(log);
      bytes[offset + 20]! ^= 1;
      fs.writeFileSync(log, bytes);
    }
    const voters = Array.from({ length: size }, (_, at) => ({
      id: `${at + 1}`,
      peer: `zk${at + 1}:2888:3888`,
      client: `zk${at + 1}:2181`,
    }));
    const reports = (await inspectAll(members)).members;
    return reports.map((one, at) => ({ ...one, voters, isRunning: states[at] !== 'stopped' }));
  }

  const kindsOf = (reports: readonly MemberReport[], when: RegExp): string =>
    inspectionOf(reports)
      .steps.flatMap((step) => (when.test(step.when) ? step.kind : []))
      .join(' ');
  const rebuilt = 'stop build install restore';

  test.for<[State[], number, string, string]>([
    [['damaged'], 1, `backup copy ${rebuilt} verify`, ''],
    [['damaged', 'damaged'], 2, `backup copy ${rebuilt} verify`, ''],
    [['damaged'], 3, 'backup copy inspect compare resync verify', rebuilt],
    [['damaged', 'damaged', 'damaged'], 3, 'backup copy compare resync resync resync verify', rebuilt],
    [
      ['damaged', 'damaged', 'stopped'],
      3,
      'backup copy compare start resync resync verify',
      'stop build install',
    ],
    [['damaged', 'intact', 'intact'], 3, 'copy compare resync verify', 'inspect'],
    [['intact'], 1, 'copy compare verify', 'inspect'],
  ])('%j of %d voters', async ([states, size, usual, afterFailedCheck]) => {
    const reports = await reportsOf(states, size);
    expect(kindsOf(reports, /^(always|compared)$/)).toBe(usual);
    expect(kindsOf(reports, /^notCompared$/)).toBe(afterFailedCheck);
  });

  test('a member of an unknown ensemble is not compared with itself', async () => {
    const { steps } = inspectionOf(await reportsOf(['damaged'], 0));
    expect(steps.find(({ kind }) => kind === 'compare')!.text).toContain('treat the check as failed');
  });

  test('a report of an earlier release gets the same steps', async () => {
    const [{ hasNoPeers: _, ...old }] = (await reportsOf(['damaged'])) as [MemberReport];
    const reports = parseReports(JSON.stringify({ members: [old] }), 'old.json');
    expect(kindsOf(reports, /./)).toBe(`backup copy ${rebuilt} verify`);
  });
});
