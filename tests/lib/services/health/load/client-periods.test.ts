import { expect, onTestFinished, test } from 'vitest';
import { firstRow } from '@/lib/services/core/probes/readings/member-row';
import { unread } from '@/lib/services/core/probes/readings/reading';
import { clusterConnections } from '@/lib/services/ensemble/sessions/session-reading';
import { ClientPeriods } from '@/lib/services/health/load/client-periods';
import { WordBudget } from '@/lib/services/health/load/pace';
import { cluster, startServices } from '../../../../support/console-host';
import { HostClient } from '../../../../support/host-client';
import { startInProcess } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';

async function startRounds() {
  const folder = await tempDir('load');
  const server = await startInProcess(folder);
  const main = cluster('main', [server.port]);
  const host = startServices([main]);
  const client = await HostClient.open(server.port, '127.0.0.1');
  onTestFinished(async () => {
    client.drop();
    await host.stop();
    await server.close();
    await removeDir(folder);
  });
  const periods = new ClientPeriods(main, new WordBudget());
  const round = async (at: number, probedAt: number, sent: number, requests: number) => {
    for (let count = 0; count < sent; count += 1) await client.read('/');
    const row = {
      ...firstRow(`127.0.0.1:${server.port}`, 0),
      reading: { ...unread, up: true, at: probedAt },
    };
    const step = { at, requests, own: 0, isKnown: true, isBusy: true };
    return periods.advance(step, [row], { busyMs: 8_000, restMs: 28_000 });
  };
  await round(0, 0, 0, 0);
  return { main, round };
}

test('a period has all its requests, even if the connections were read for another purpose just before', async () => {
  const { main, round } = await startRounds();
  await clusterConnections(main).fresh(9_200);
  expect(await round(10_000, 10_000, 20, 20)).toMatchObject([{ total: 20, named: 20 }]);
  expect(await round(20_000, 20_000, 5, 5)).toMatchObject([{ total: 5, named: 5 }]);
});

test('requests are counted once if the probe of their member answers after its list of connections', async () => {
  const { round } = await startRounds();
  expect(await round(10_000, 0, 20, 0)).toMatchObject([{ total: 20, named: 20 }]);
  expect(await round(20_000, 10_000, 20, 20)).toMatchObject([{ total: 20, named: 20 }]);
  expect(await round(30_000, 30_000, 0, 25)).toMatchObject([{ total: 5, named: 0 }]);
});
