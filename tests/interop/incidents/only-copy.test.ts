import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { GET } from '@/app/api/clusters/[cluster]/recovery/route';
import { choiceOf, type Query } from '@/components/recovery/choice';
import { firstSteps, stepsOf, recoveryVerdictOf, type RecoveryStep } from '@/components/recovery/steps';
import type { RecoveryResponse } from '@/lib/api/recovery';
import { openAcl } from '@/lib/protocol/data';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { runToEnd } from '../../support/child';
import { callRoute, cluster, startServices } from '../../support/console-host';
import { MixedEnsemble, type EnsembleMember } from '../../support/ensemble-members';
import { untilFirst } from '../../support/first-lines';
import { root } from '../../support/member';
import { until } from '../../support/wait';

/** Two of Apache's members came back empty and serve. The third is stopped, and has the only copy. Then a console starts. */

const viewWhen = (what: string, isReady: (view: RecoveryResponse) => boolean) =>
  until(what, async () => {
    const view = (await callRoute(GET, 'GET', 'shop')).body as RecoveryResponse;
    return isReady(view) ? view : undefined;
  });

const noQuery: Query = { plan: null, member: null, source: null, at: null, out: null, since: null };

async function fill(ensemble: MixedEnsemble, id: number, parent: string, count: number): Promise<void> {
  const client = ensemble.client([id]);
  await client.create(parent, null, openAcl, 'persistent');
  const paths = Array.from({ length: count }, (_, index) => `${parent}/${index}`);
  await Promise.all(paths.map((one) => client.create(one, null, openAcl, 'persistent')));
  client.close();
}

/** Runs the commands of a step on their hosts, and returns the output of the last. */
async function run(
  ensemble: MixedEnsemble,
  steps: readonly RecoveryStep[],
  id: RecoveryStep['id'],
): Promise<string> {
  const { commands } = steps.find((step) => step.id === id)!;
  expect(commands).not.toEqual([]);
  let output = '';
  for (const { on, text } of commands) {
    const member = ensemble.members.find(({ address }) => typeof on !== 'string' && address === on.name);
    const PATH = `${root}/server/bin:${process.env['PATH']}`;
    const env = { PATH, DATA: member?.dataDir, LOGS: member?.dataDir, ID: String(member?.id), IDS: '1,2,3' };
    output = await runToEnd('sh', ['-c', text], { cwd: ensemble.home, env });
  }
  return output;
}

test('a console that starts after the loss protects the only copy, and rebuilds from it', async () => {
  const ensemble = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'], isSteady: true });
  onTestFinished(() => ensemble.stop());
  const [first, second, survivor] = ensemble.members as [EnsembleMember, EnsembleMember, EnsembleMember];
  await fill(ensemble, survivor.id, '/app', 300);
  await Promise.all(ensemble.members.map((member) => member.kill()));
  await Promise.all([first, second].map((member) => member.wipe().then(() => member.start())));
  await ensemble.allServing();
  await fill(ensemble, first.id, '/brokers', 3);

  const ports = ensemble.members.map(({ port }) => port);
  const shop = cluster('shop', ports);
  const host = startServices([shop]);
  onTestFinished(() => host.stop());
  expect((await untilFirst('shop', 'memberDown')).english).toContain('copy its folders and compare them');
  const serving = await viewWhen('a member fails', ({ situation }) => situation === 'memberFailing');
  const repair = choiceOf(serving, [], noQuery);
  expect([recoveryVerdictOf(serving, repair), repair.member.name]).toEqual([
    'unseenMember',
    survivor.address,
  ]);
  const repairSteps = stepsOf(serving, repair);
  expect(repairSteps.map(({ id }) => id).join(' ')).toBe('others stop backup compare setAside start verify');
  await run(ensemble, repairSteps, 'backup');
  await expect(run(ensemble, repairSteps, 'compare')).rejects.toThrow('The serving members lack data');

  await Promise.all([first.kill(), second.kill()]);
  const stopped = await viewWhen('all have stopped', ({ situation }) => situation === 'stopped');
  expect(await run(ensemble, firstSteps(stopped), 'order')).toContain(`recover build ${survivor.dataDir}`);
  expect(choiceOf(stopped, [], noQuery).source.member).toBeUndefined();
  const query = { ...noQuery, source: survivor.address, out: path.join(ensemble.home, 'out') };
  const rebuild = stepsOf(stopped, choiceOf(stopped, [], query));
  for (const id of ['backup', 'build', 'install'] as const) await run(ensemble, rebuild, id);
  await Promise.all(ensemble.members.map((member) => member.start()));
  await ensemble.allServing();
  expect((await ensemble.client().getChildren('/app')).value.children).toHaveLength(300);

  // The console has now seen all members in sync, so even a stopped leader needs no comparison.
  // The console's session can show a member as serving before a probe has read it, so wait for its zxid in the new epoch.
  const epochIn = (zxid: string | null | undefined): bigint => BigInt(zxid ?? 0) >> 32n;
  const lostEpoch = epochIn(stopped.members[0]!.lastServed?.zxid);
  const allSeen = await viewWhen('all serve', ({ members }) =>
    members.every(({ state, lastServed }) => state === 'serving' && epochIn(lastServed?.zxid) > lostEpoch),
  );
  // The leader must be seen after both followers, or they could have lost their data between its last reading and their first.
  const leader = await ensemble.leader();
  const readAt = ({ members }: RecoveryResponse): number => members[leader.id - 1]!.lastServed!.at;
  await clusterProber(shop).refresh(0);
  await viewWhen('the leader was read again', (view) => readAt(view) > readAt(allSeen));
  await leader.kill();
  await viewWhen('it can be started', ({ members }) => {
    const { state, advice } = members[leader.id - 1]!;
    return (
      state === 'stopped' &&
      advice === 'start' &&
      members.some((one) => one.lastServed?.role === 'leader' && one.state === 'serving')
    );
  });
});
