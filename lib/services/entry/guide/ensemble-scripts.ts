import 'server-only';
import { guidePath } from '@/lib/api/scenes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withScratch } from './scratch';
import type { Readings, Script, Stage } from './stage';

const downMs = 10_000;
/** Longer than all the writes of the scene. */
const slowMs = 30_000;
const writeEveryMs = 150;
const briefMs = 2_000;
/** Long enough for the overview to report a slow disk. */
const detectMs = 12_000;

const leader: Script<'leader'> = async (stage) => {
  const before = await stage.leader();
  await stage.stop([before.leader], downMs);
  stage.report('stopped', { member: before.leader, epoch: before.epoch! });
  const after = await stage.leaderAfter(before);
  stage.report('elected', { member: after.leader, epoch: after.epoch!, ms: after.withoutLeaderMs ?? 0 });
  await stage.untilAllServe();
  stage.report('back', { member: before.leader });
};

const cutOff: Script<'cutOff'> = async (stage) => {
  const before = await stage.leader();
  stage.injectFailure(before.leader, 'cutOff', downMs);
  const isLooking = (readings: Readings) => (readings.get(before.leader)?.role === 'looking' ? true : null);
  await stage.until(isLooking, `${before.leader} is cut off`);
  stage.report('cut', { member: before.leader });
  const after = await stage.leaderAfter(before);
  stage.report('elected', { member: after.leader, epoch: after.epoch!, old: before.epoch! });
  await stage.untilAllServe();
  stage.report('back', { member: before.leader });
};

const quorum: Script<'quorum'> = async (stage) => {
  const before = await stage.leader();
  const voters = stage.withRole(await stage.untilAllServe(), 'leader', 'follower');
  const rest = voters.filter((voter) => voter !== before.leader).at(-1)!;
  const [first, second] = voters.filter((voter) => voter !== rest) as [string, string];
  const stoppedAt = clock.now();
  await stage.stop([first, second], downMs);
  stage.report('stopped', { first, second });
  const isLooking = (readings: Readings) => (readings.get(rest)?.role === 'looking' ? true : null);
  await stage.until(isLooking, `${rest} stops serving`);
  stage.report('refuses', { member: rest });
  const after = await stage.leaderAfter(before);
  stage.report('elected', { member: after.leader, epoch: after.epoch!, ms: after.from - stoppedAt });
  await stage.untilAllServe();
  stage.report('back');
};

const slowDisk: Script<'slowDisk'> = (stage) =>
  withScratch(stage.cluster, 'Written again and again to measure how long a write takes.', async (client) => {
    const writeMs = (forMs: number) => medianWriteMs(stage, client, forMs);
    stage.report('before', { ms: await writeMs(briefMs) });
    // A write also waits for the member that received it, so the console's own member is slowed last.
    const own = clusterSession(stage.cluster).view().member;
    const followers = stage.withRole(await stage.untilAllServe(), 'follower');
    const [first, second] = followers.toSorted((one, other) => Number(one === own) - Number(other === own));
    stage.injectFailure(first!, 'slowDisk', slowMs);
    stage.report('one', { member: first!, ms: await writeMs(detectMs) });
    stage.injectFailure(second!, 'slowDisk', slowMs);
    stage.report('two', { member: second!, ms: await writeMs(briefMs) });
    stage.restore();
    stage.report('after', { ms: await writeMs(briefMs) });
  });

/** Writes a few times per second while probing the members, and returns the median latency. */
async function medianWriteMs(stage: Stage<never>, client: ZooKeeperClient, forMs: number): Promise<number> {
  const took: number[] = [];
  const endMs = performance.now() + forMs;
  while (took.length === 0 || performance.now() < endMs) {
    const startedMs = performance.now();
    await client.setData(guidePath, Buffer.from(`write ${took.length + 1}`), -1);
    took.push(performance.now() - startedMs);
    await stage.probe();
    await stage.pause(writeEveryMs);
  }
  return took.toSorted((one, other) => one - other)[took.length >> 1]!;
}

export const ensembleScripts = { leader, cutOff, quorum, slowDisk };
