import { expect, test } from 'vitest';
import { POST as postSilence } from '@/app/api/clusters/[cluster]/silences/route';
import { GET as getMetrics } from '@/app/api/metrics/route';
import { check } from '@/lib/api/checks';
import type { Silence } from '@/lib/api/problems';
import { callRoute } from '../../../../support/console-host';
import { asUser } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { registryOf } from '../subjects/registry';
import { alertScene } from './unchecked-scene';

const scene = alertScene();

const silence = (body: Omit<Silence, 'until'>, user = 'admin', forMs = 3_600_000) =>
  callRoute(postSilence, 'POST', 'a', {
    headers: asUser(user),
    body: { ...body, until: scene.clock.now() + forMs },
  });
const targetsSent = async (kind: string) => (await scene.rounds(120, kind)).map(({ target }) => target);
const stopped = registryOf(
  { name: 'order-service', isStopped: true },
  { name: 'pay-service', isStopped: true },
);

test('a silence keeps only its own application quiet, also after a restart, and Prometheus has both', async () => {
  await plant(scene.client, stopped);
  await scene.start();
  await silence({ kind: 'dubbo', member: 'pay-service' });
  await scene.restart();
  expect(await targetsSent('dubbo')).toEqual(['order-service']);
  const request = new Request('http://127.0.0.1:3000/api/metrics', { headers: asUser('admin') });
  const text = await (await getMetrics(request, { params: Promise.resolve({}) })).text();
  expect(text.match(/^zoodeck_problem\{cluster="a".*/gm)?.toSorted()).toEqual(
    ['order-service', 'pay-service'].map(
      (name) => `zoodeck_problem{cluster="a",kind="dubbo",member="",tone="danger",target="${name}"} 1`,
    ),
  );
  await silence({ kind: 'dubbo', member: 'pay-service' }, 'admin', -1);
  expect(await targetsSent('dubbo')).toEqual(['pay-service']);
});

test('a user who manages the members learns no application’s name from a silence', async () => {
  await plant(scene.client, stopped);
  await scene.start();
  await targetsSent('dubbo');
  await silence({ kind: 'dubbo', member: 'pay-service' });
  expect((await scene.page('operator')).silences).toEqual([]);
  for (const member of ['pay-service', 'no-such-service'])
    expect((await silence({ kind: 'dubbo', member }, 'operator')).status).toBe(403);
});

test('a silence can cover one znode of a check', async () => {
  const flags = check.parse({ name: 'flags', path: '/flags/*', expect: { value: 'on' } });
  scene.settings = { ...scene.settings, checks: [flags] };
  await plant(scene.client, { '/flags/east': 'off', '/flags/west': 'off' });
  await scene.start();
  const east = { kind: 'check', member: 'flags', target: '/flags/east' } as const;
  expect((await silence(east)).body.silences).toMatchObject([east]);
  expect(await targetsSent('check')).toEqual(['/flags/west']);
  expect((await silence({ kind: 'dubbo', member: null, target: 'pay-service' })).status).toBe(400);
});
