import { mkdtempSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import type { OverviewResponse } from '@/lib/api/overview';
import { epochOf } from '@/lib/protocol/zxid';
import { electionWatch } from '@/lib/services/ensemble/elections/election-watch';
import { callRoute, cluster, startServices } from '../../support/console-host';
import { MixedEnsemble } from '../../support/ensemble-members';
import { inLongTier } from '../../support/matrix';
import { until } from '../../support/wait';

/** Another program restarts the leader again and again. Later the followers stall, and the console restarts in between. */

const installations = [
  ['3.4', { kinds: ['apache 3.4', 'apache 3.4', 'apache 3.4'] }],
  ['only srvr', { kinds: ['apache', 'apache', 'apache'], config: { '4lw.commands.whitelist': 'srvr' } }],
  ['all words', { kinds: ['apache', 'apache', 'apache'] }],
] as const;

for (const [name, options] of installations)
  test(
    `stalls cause repeated elections, and restarts do not, with ${name}`,
    { ...inLongTier, timeout: 400_000 },
    async () => {
      const ensemble = await MixedEnsemble.start({ ...options, tickMs: 500 });
      onTestFinished(() => ensemble.stop());
      const settings = cluster(
        'shop',
        ensemble.members.map(({ port }) => port),
      );
      let host = startServices([settings]);
      onTestFinished(() => host.stop());
      const view = async () => (await callRoute(overview.GET, 'GET', 'shop')).body as OverviewResponse;
      const recent = () => electionWatch(settings).recent(Date.now());
      const settled = async (): Promise<void> => {
        await ensemble.allServing();
        const epoch = epochOf((await (await ensemble.leader()).zxid())!);
        await until('the console has seen the leader', async () => {
          const { terms, members, cost } = await view();
          const areServing = members.every(({ zxid }) => zxid !== null);
          return (
            (areServing &&
              cost.sessions > 0 &&
              terms[0]?.epoch === epoch &&
              (recent().at(-1)?.epoch ?? epoch) === epoch) ||
            undefined
          );
        });
      };
      await settled();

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
      const keptAs = path.join(mkdtempSync(path.join(os.tmpdir(), 'zoodeck-elections-')), 'data');
      await host.stop({ keptAs });
      host = startServices([settings], keptAs);
      await settled();
      await stall();
      const problem = await until('they are reported', async () =>
        (await view()).problems.find(({ kind }) => kind === 'repeatedElections'),
      );
      expect(problem).toMatchObject({ member: null, isCertain: true });
      expect((await view()).criteria?.stability.state).toBe('failed');

      const stalls = recent().length;
      await until('the stalls are long past', () => Date.now() - recent().at(-1)!.at > 30_000 || undefined);
      for (let count = 0; count < 4; count += 1) {
        const leader = await ensemble.leader();
        await leader.halt();
        await leader.start();
        await settled();
      }
      expect(
        recent()
          .slice(stalls)
          .map(({ cause }) => cause),
      ).toEqual(['explained', 'explained', 'explained', 'explained']);
    },
  );
