import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import type { OverviewResponse } from '@/lib/api/overview';
import { epochOf } from '@/lib/protocol/zxid';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { electionMonitor } from '@/lib/services/ensemble/elections/election-monitor';
import { callRoute, cluster, startServices } from '../../support/console-host';
import { MixedEnsemble, type EnsembleOptions } from '../../support/ensemble-members';
import { until } from '../../support/wait';

const installations: readonly (readonly [string, EnsembleOptions])[] = [
  ['3.4', { kinds: ['apache 3.4', 'apache 3.4', 'apache 3.4'] }],
  ['only srvr', { kinds: ['apache', 'apache', 'apache'], config: { '4lw.commands.whitelist': 'srvr' } }],
  ['all words', { kinds: ['apache', 'apache', 'apache'] }],
];

const view = async () => (await callRoute(overview.GET, 'GET', 'shop')).body as OverviewResponse;

async function startScene(options: EnsembleOptions) {
  const ensemble = await MixedEnsemble.start({ ...options, tickMs: 500 });
  onTestFinished(() => ensemble.stop());
  const settings = cluster(
    'shop',
    ensemble.members.map(({ port }) => port),
  );
  let host = startServices([settings]);
  onTestFinished(() => host.stop());
  const recent = () => electionMonitor(settings).recent(Date.now());
  const settled = async (): Promise<void> => {
    await ensemble.allServing();
    await until('the console has seen the leader', async () => {
      const epoch = epochOf((await (await ensemble.leader()).zxid())!);
      const { terms, members } = await view();
      const isSeen = terms[0]?.epoch === epoch && (recent().at(-1)?.epoch ?? epoch) === epoch;
      const isConnected = clusterSession(settings).view().state === 'connected';
      return (isSeen && isConnected && members.every(({ zxid }) => zxid !== null)) || undefined;
    });
  };
  const restartConsole = async (): Promise<void> => {
    const keptAs = path.join(ensemble.home, 'console');
    await host.stop({ keptAs });
    host = startServices([settings], keptAs);
    await settled();
  };
  await settled();
  return { ensemble, recent, settled, restartConsole };
}

describe.each(installations)('with %s', (_, options) => {
  test('elections are explained if another program restarts the leader', async () => {
    const { ensemble, recent, settled } = await startScene(options);
    for (let count = 0; count < 4; count += 1) {
      const leader = await ensemble.leader();
      await leader.halt();
      await leader.start();
      await settled();
    }
    expect([...new Set(recent().map(({ cause }) => cause))]).toEqual(['explained']);
    expect((await view()).criteria?.stability.state).toBe('met');
  });

  test('three stalls of the followers are a problem, also if the console restarts between them', async () => {
    const { ensemble, settled, restartConsole } = await startScene(options);
    const stall = async (): Promise<void> => {
      const leader = await ensemble.leader();
      const followers = ensemble.members.filter((member) => member !== leader);
      for (const member of followers) member.suspend();
      await until('the leader gives up', async () => (await leader.role()) === null || undefined);
      for (const member of followers) member.resume();
      await settled();
    };
    await stall();
    await stall();
    await restartConsole();
    await stall();
    const problem = await until('they are reported', async () =>
      (await view()).problems.find(({ kind }) => kind === 'repeatedElections'),
    );
    expect(problem).toMatchObject({ member: null, isCertain: true });
    expect((await view()).criteria?.stability.state).toBe('failed');
  });
});
