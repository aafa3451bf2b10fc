import { once } from 'node:events';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { GET as listChanges } from '@/app/api/clusters/[cluster]/changes/route';
import { POST as close } from '@/app/api/clusters/[cluster]/restarts/[id]/close/route';
import * as one from '@/app/api/clusters/[cluster]/restarts/[id]/route';
import { POST as start } from '@/app/api/clusters/[cluster]/restarts/route';
import type { RestartView } from '@/lib/api/restarts';
import type { RestartMethodSettings } from '@/lib/config/restart-schema';
import { Secret } from '@/lib/config/secret';
import { conditionsOf } from '@/lib/services/health/alerts/conditions';
import { findCluster } from '@/lib/services/core/clusters/find';
import { callRoute, cluster, type ServicesHost, startServices, invalid } from '../support/console-host';
import { type EnsembleMember, MixedEnsemble } from '../support/ensemble-members';
import { freePort } from '../support/ports';
import { restartWebhook } from '../support/restart-webhook';
import { until } from '../support/wait';

/**
 * An ensemble of ours with three voters and an observer. Each of the console's clusters is this ensemble with a
 * different restart method.
 */

let ensemble: MixedEnsemble;
let host: ServicesHost;
let called: number[] = [];
let onCall: (member: EnsembleMember) => Promise<void>;
const restart = (member: EnsembleMember) => member.halt().then(() => member.start());
const webhook = restartWebhook(async (id) => {
  called.push(id);
  await onCall(ensemble.member(id));
});

beforeAll(async () => {
  ensemble = await MixedEnsemble.start({
    kinds: ['zoodeck', 'zoodeck', 'zoodeck', 'zoodeck'],
    observers: [4],
    isSteady: true,
    clientPortInLine: true,
  });
  const port = await freePort();
  await once(webhook.listen(port, '127.0.0.1'), 'listening');
  const ports = ensemble.members.map((member) => member.port);
  const by = (id: string, means: RestartMethodSettings) => ({
    ...cluster(id, ports),
    restart: { ...means, calmSeconds: 0, returnSeconds: 120 },
  });
  const running = (id: string, ...run: string[]) => by(id, { way: 'console', run, folder: ensemble.home });
  host = startServices([
    by('hook', { way: 'webhook', url: new Secret(`http://127.0.0.1:${port}/`) }),
    by('person', { way: 'person' }),
    running('fails', 'sh', '-c', 'echo no unit zk@{id} >&2; exit 5'),
    running('absent', 'no-such-program'),
    running('hangs', 'tail', '-f', '/dev/null'),
    running('unknown', 'kubectl', '{name}'),
    cluster('part', ports.slice(0, 2)),
  ]);
});
afterAll(async () => {
  webhook.close();
  await host?.stop();
  await ensemble?.stop();
});

async function begin(id: string, body = {}) {
  const started = await callRoute(start, 'POST', id, { body, headers: { 'x-forwarded-user': 'ann' } });
  expect(started.body).toEqual({ id: expect.any(String) });
  const params = started.body as { id: string };
  const view = async (): Promise<RestartView> => (await callRoute(one.GET, 'GET', id, { params })).body;
  return {
    view,
    ended: () =>
      until(
        'the plan ends',
        () => view().then((plan) => (plan.state === 'running' ? undefined : plan)),
        170_000,
      ),
    goOn: (options = {}) => callRoute(one.POST, 'POST', id, { params, body: options }),
    stop: () => callRoute(one.DELETE, 'DELETE', id, { params }),
    close: () => callRoute(close, 'POST', id, { params }),
  };
}
const refusal = async (id: string) => (await callRoute(start, 'POST', id, { body: {} })).body.error!.message;
const problem = (id: string) => conditionsOf(findCluster(id)).find(({ kind }) => kind === 'restartStopped');

test.each([
  ['fails', 'exit code 5 (no unit zk@4)'],
  ['absent', 'no-such-program ENOENT'],
  ['hangs', 'has not ended'],
  ['unknown', 'has {name}, which is unknown'],
])('the command of "%s" stops the plan at its first step', async (id, why) => {
  const plan = await begin(id, id === 'hangs' ? { returnSeconds: 1 } : {});
  expect(await plan.ended()).toMatchObject({
    state: 'stopped',
    step: { number: 1 },
    why: expect.stringContaining(why),
  });
  expect(problem(id)?.tone).toBe('warn');
  expect((await plan.close()).body.isClosed).toBe(true);
  expect(problem(id)).toBeUndefined();
});

test('rejects a request that contains a command, and a cluster that does not list all voters', async () => {
  expect((await callRoute(start, 'POST', 'person', { body: invalid({ run: ['true'] }) })).status).toBe(400);
  expect(await refusal('part')).toContain('does not list all voters');
});

test('a manual restart waits for the operator, and only one plan runs at a time', async () => {
  const plan = await begin('person');
  await expect
    .poll(async () => (await plan.view()).waitsFor)
    .toBe(`Restart ${ensemble.member(4).address} now`);
  expect(await refusal('hook')).toContain('is running');
  expect((await plan.stop()).body).toMatchObject({ state: 'stopped', cause: 'asked' });
});

test('a webhook restarts each member once, even if one returns late with different settings', async () => {
  const observer = ensemble.member(4);
  const epoch = async () => (await (await ensemble.leader()).zxid())! >> 32n;
  const before = await epoch();
  onCall = (member) => member.kill();
  const plan = await begin('hook', { returnSeconds: 3 });
  expect((await plan.ended()).why).toContain(`${observer.address} is not back after 3 s`);
  await expect.poll(() => refusal('person')).toContain(`${observer.address} has not returned`);
  expect((await plan.close()).status).toBe(409);
  expect(problem('hook')).toMatchObject({ tone: 'warn', text: expect.stringContaining(observer.address) });
  observer.change({ maxClientCnxns: 500 });
  await observer.wipe();
  await observer.start();
  await plan.goOn({ returnSeconds: 120 });
  expect((await plan.ended()).why).toContain('a different configuration: maxClientCnxns 0 → 500');
  onCall = restart;
  await plan.goOn({ newSettings: true });
  expect(await plan.ended()).toMatchObject({ state: 'done', step: null, why: null, by: 'ann' });
  expect(called).toEqual([4, 1, 2, 3]);
  expect(await epoch()).toBe(before + 1n);
  expect((await callRoute(listChanges, 'GET', 'hook')).body.changes).toMatchObject(
    [3, 2, 1, 4].map((id) => ({ kind: 'restart', path: ensemble.member(id).address, outcome: 'done' })),
  );
});

test('a restart of another member stops the plan', async () => {
  called = [];
  const other = ensemble.member((await ensemble.leader()).id === 1 ? 2 : 1);
  onCall = () => restart(other);
  const { why } = await (await begin('hook')).ended();
  expect(why).toMatch(new RegExp(`^${other.address} .* it was not its turn`));
  expect(called).toEqual([4]);
});
