import { expect, onTestFinished, test } from 'vitest';
import { findCluster } from '@/lib/services/core/clusters/find';
import { meter } from '@/lib/services/core/meter/meter';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { LensSessions } from '@/lib/services/health/lenses/lens-sessions';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../../../support/connect';
import { cluster } from '../../../support/console-host';
import { serviceScene } from '../../../support/service-scene';
import { startTcpProxy } from '../../../support/tcp-proxy';
import { installTestClock } from '../../../support/test-clock.ts';

const clock = installTestClock();
const scene = serviceScene('lens-sessions', (port) => [cluster('main', [port])]);

test('sessions are read again when the probes show a lost connection, and otherwise after 45 s', async () => {
  const main = findCluster('main');
  const proxy = await startTcpProxy(scene.server.port);
  const broker = connectTo(proxy.port, { sessionTimeoutMs: 40_000 });
  onTestFinished(() => broker.close());
  await broker.create('/broker', null, openAcl, 'ephemeral');
  await scene.client.sync('/');
  const id = broker.status.sessionId!;
  const sessions = new LensSessions(main);
  const probe = async () => [...(await clusterProber(main).refresh(0)).values()][0]!.connections;
  const requests = () =>
    meter()
      .requestsOf('main')
      .find(({ purpose }) => purpose === 'holds')!.total;
  const round = async (afterMs: number): Promise<number> => {
    await clock.advance(afterMs);
    await probe();
    const before = requests();
    await sessions.read(clock.now());
    return requests() - before;
  };
  expect(await round(0)).toBeGreaterThan(0);
  expect(await round(40_000)).toBe(0);
  expect(await round(10_000)).toBeGreaterThan(0);
  expect(await round(10_000)).toBe(0);
  expect([sessions.isConnected(id), sessions.takeDoubt(clock.now())]).toEqual([true, false]);

  await proxy.stop();
  await expect.poll(probe).toBe(1);
  expect([sessions.takeDoubt(clock.now()), sessions.takeDoubt(clock.now())]).toEqual([true, false]);
  await round(0);
  expect(sessions.isConnected(id)).toBe(false);
});
