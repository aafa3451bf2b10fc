import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { formatZxid } from '@/lib/protocol/zxid';
import { listSnapshots } from '@/server/storage/blocking';
import type { EnsembleMember } from '../../support/ensemble-members';
import type { ServerKind } from '../../support/member';
import { TestRecorder } from '../../support/recorder';
import { until } from '../../support/wait';
import { damages, noSnapshot, type Damage, type Files } from './damage';
import type { Drill, Setup } from './drill';

export interface Scenario {
  /** A scenario with a setup needs a new ensemble. The others can follow any scenario. */
  readonly setup?: Setup;
  readonly notFor?: ServerKind;
  /** Begins and ends with an ensemble that serves. Returns the error of a member that stopped, if there was one. */
  run(drill: Drill): Promise<string | null | void>;
}

const filesOf = (drill: Drill, member: EnsembleMember): Files => ({
  snapDir: path.join(member.dataDir, 'version-2'),
  logDir: path.join(drill.logDirOf(member), 'version-2'),
  zxid: drill.lastLogged(member),
});

/** Stopping the leader would make the others' readiness part of the scenario. */
async function stopFollower(drill: Drill): Promise<EnsembleMember> {
  const member = drill.ensemble.member((await drill.ensemble.leader()).id === 2 ? 1 : 2);
  await drill.kill([member]);
  return member;
}

const onOneMember = (damage: Damage): Scenario => ({
  async run(drill) {
    const member = await stopFollower(drill);
    damage.one(filesOf(drill, member));
    await drill.write();
    const message = await drill.tryStart(member, damage.messages);
    await (message === null ? drill.assertRecovered() : drill.replace(member));
    return message;
  },
});

/** Applies the damages to the members in turn, starting with member 1. */
const onAllMembers = (...list: Damage[]): Scenario => ({
  async run(drill) {
    await drill.kill();
    for (const [index, member] of drill.members.entries()) {
      const { one, all = one } = list[index % list.length]!;
      all(filesOf(drill, member));
    }
    await drill.buildFromNewest();
    await drill.install();
  },
});

/** Writes 3 MB in one transaction, and lowers the limit again for the next start. Apache reads up to twice its limit. */
async function writeLargeEntry(drill: Drill): Promise<void> {
  await drill.kill();
  drill.properties.push('-Djute.maxbuffer=4194304');
  await drill.start();
  drill.properties.pop();
  const operation = { op: 'setData', path: '/filler', data: Buffer.alloc(60_000), version: -1 } as const;
  await drill.client.multi(Array.from({ length: 50 }, () => operation));
  await drill.write();
}

/** Restores a point in time before a round of writes. `name` converts that point into the value of `--at`. */
async function goBack(drill: Drill, name: (zxid: bigint, timeMs: number) => string): Promise<void> {
  for (let round = 0; round < 3; round += 1) await drill.write();
  const timeMs = await drill.workload.setData('/app/config', 'the last good value');
  const { zxid } = drill.workload.model;
  await until('the clock has advanced', () => Date.now() > timeMs + 1 || undefined);
  for (let round = 0; round < 3; round += 1) await drill.write();
  const source = drill.ensemble.member(2);
  const AT = name(zxid, timeMs);
  assert.match(
    await drill.run('history', source, { ZNODE: '/app/config' }),
    new RegExp(`${formatZxid(zxid)} `),
  );
  assert.match(await drill.run('dryRun', source, { AT }), /\/app\/queue/);
  assert.ok(!fs.existsSync(drill.out));
  await drill.kill();
  await drill.run('buildAt', source, { AT });
  await drill.install(zxid);
}

/** All volumes are lost, and `source` has the tree after `zxid`. */
async function recoverFrom(drill: Drill, source: string, zxid: bigint): Promise<void> {
  await drill.kill();
  for (const member of drill.members) drill.loseVolumes(member);
  await drill.run('buildFrom', undefined, { SOURCE: source });
  await drill.install(zxid);
}

async function fillDisks(drill: Drill): Promise<string> {
  const { client } = drill;
  const fill = async () => (await client.setData('/filler', Buffer.alloc(20_000, 'x'), -1)).value.version;
  const snapshots = (member: EnsembleMember) => listSnapshots(path.join(member.dataDir, 'version-2')).length;
  while (drill.members.some((member) => snapshots(member) < 7)) await fill();
  await drill.write();
  let acknowledged = await fill();
  for (const disk of drill.disks) disk.fill();
  const writes = (async () => {
    for (;;) acknowledged = await fill();
  })().catch(() => {});
  const stopped = await until('a member stops', () => drill.members.find(({ running }) => !running));
  const message = drill.messageIn(stopped.output(), ['No space left on device', 'the disk is full']);
  await drill.kill();
  await writes;
  for (const member of drill.members) await drill.run('purge', member);
  // Apache's server may have created a log and failed to write its header.
  const starts = await drill.start().then(
    () => true,
    () => false,
  );
  if (starts) await drill.assertRecovered();
  else
    await drill
      .kill()
      .then(() => drill.buildFromNewest())
      .then(() => drill.install());
  assert.ok((await drill.client.exists('/filler')).value!.version >= acknowledged);
  for (const { dataDir } of drill.members) fs.rmSync(path.join(dataDir, 'fill'));
  return starts ? message : `${message}, then a broken file`;
}

export const scenarios = {
  'empty log, one member': onOneMember(damages.emptyLog),
  'empty log, all members': onAllMembers(damages.emptyLog),
  'zeroed log, one member': onOneMember(damages.zeroedLog),
  'zeroed log, all members': onAllMembers(damages.zeroedLog),
  'empty snapshot, one member': onOneMember(damages.emptySnapshot),
  'empty snapshot, all members': onAllMembers(damages.emptySnapshot),
  'cut snapshot, one member': onOneMember(damages.cutSnapshot),
  'cut snapshot, all members': onAllMembers(damages.cutSnapshot),
  'old epoch, one member': onOneMember(damages.oldEpoch),
  'old epoch, all members': onAllMembers(damages.oldEpoch),
  'different damage on each member': onAllMembers(damages.zeroedLog, damages.cutSnapshot, damages.oldEpoch),
  'large entry, raised limit': {
    async run(drill) {
      await writeLargeEntry(drill);
      const member = await stopFollower(drill);
      const message = await drill.tryStart(member, ['Unreasonable length']);
      drill.properties.push('-Djute.maxbuffer=4194304');
      await drill.start();
      drill.properties.pop();
      await drill.assertRecovered();
      return message;
    },
  },
  'large entry, all members': {
    async run(drill) {
      await writeLargeEntry(drill);
      await onAllMembers({ one: () => {}, messages: [] }).run(drill);
    },
  },
  'two volumes lost': {
    async run(drill) {
      await drill.kill();
      for (const id of [1, 3]) drill.loseVolumes(drill.ensemble.member(id));
      assert.equal((await drill.buildFromNewest()).id, 2);
      await drill.install();
    },
  },
  'stale survivor': {
    async run(drill) {
      const { zxid } = drill.workload.model;
      const survivor = await stopFollower(drill);
      const others = drill.members.filter((member) => member !== survivor);
      for (let election = 0; election < 2; election += 1) {
        await drill.kill(others);
        await drill.start(others);
        await drill.write();
      }
      await drill.kill();
      for (const member of others) drill.loseVolumes(member);
      assert.equal(await drill.buildFromNewest(), survivor);
      await drill.install(zxid);
    },
  },
  'point in time by time': {
    run: (drill) => goBack(drill, (_, timeMs) => new Date(timeMs).toISOString()),
  },
  'recorder, twice': {
    async run(drill) {
      const recorder = new TestRecorder(path.join(drill.ensemble.home, 'recorder'));
      try {
        recorder.start();
        recorder.follow(await drill.ensemble.leader());
        await recorder.reached(drill.workload.model.zxid);
        await drill.write();
        await recorder.reached(drill.workload.model.zxid);
      } finally {
        await recorder.stop();
      }
      const { zxid } = drill.workload.model;
      // The clients of the first recovery have seen zxids of its epoch.
      for (let count = 0; count < 2; count += 1) await recoverFrom(drill, recorder.folder, zxid);
    },
  },
  'point in time by zxid': {
    setup: { config: { snapCount: 20 } },
    run: (drill) => goBack(drill, formatZxid),
  },
  'snapshot of the AdminServer': {
    setup: { hasAdminServer: true },
    notFor: 'apache 3.8',
    async run(drill) {
      const { zxid } = drill.workload.model;
      await drill.ensemble.settled();
      const commands = `http://127.0.0.1:${drill.adminPort}/commands`;
      const headers = { Authorization: 'digest super:secret' };
      const body = Buffer.from(await (await fetch(`${commands}/snapshot`, { headers })).arrayBuffer());
      const file = path.join(drill.ensemble.home, 'download');
      fs.writeFileSync(file, body);
      if (drill.members[0]!.kind === 'zoodeck') {
        const refused = await fetch(`${commands}/restore`, { method: 'POST', headers, body });
        assert.deepEqual(
          [refused.status, (await refused.text()).includes('docs/operate/recovery.md')],
          [501, true],
        );
      }
      await drill.write();
      await recoverFrom(drill, file, zxid);
    },
  },
  'logs of 3.4 without a snapshot': {
    // Like those of 3.4, these logs have no digests.
    setup: { config: { 'digest.enabled': false } },
    async run(drill) {
      await drill.kill();
      for (const member of drill.members) {
        for (const file of listSnapshots(filesOf(drill, member).snapDir)) fs.rmSync(file.path);
        member.change({ 'digest.enabled': true });
      }
      const message = await drill.tryStart(drill.members[0]!, noSnapshot);
      await drill.buildFromNewest();
      await drill.install();
      return message;
    },
  },
  'stored membership': {
    setup: { config: { reconfigEnabled: true } },
    async run(drill) {
      const servers = async () => String((await drill.client.getConfig()).value.data).match(/^server\.\d/gm);
      const leaving = await stopFollower(drill);
      await drill.client.reconfig({ leaving: String(leaving.id) });
      assert.equal((await servers())?.length, 2);
      await drill.write();
      await drill.kill();
      assert.notEqual(await drill.buildFromNewest(), leaving);
      // `start` writes zoo.cfg again, with the three members and without dynamicConfigFile.
      for (const { configFile } of drill.members) fs.rmSync(`${configFile}.dynamic.next`, { force: true });
      await drill.install();
      assert.deepEqual(await servers(), ['server.1', 'server.2', 'server.3']);
    },
  },
  'full disks': { setup: { hasSmallDisks: true, config: { snapCount: 20 } }, run: fillDisks },
} satisfies Record<string, Scenario>;

export type ScenarioName = keyof typeof scenarios;
