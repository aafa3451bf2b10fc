import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { GET as view } from '@/app/api/clusters/[cluster]/restarts/[id]/route';
import { POST as start } from '@/app/api/clusters/[cluster]/restarts/route';
import { Secret } from '@/lib/config/secret';
import { adler32 } from '@/server/storage/adler32';
import { readLog } from '@/server/storage/blocking';
import { callRoute, cluster, startServices } from '../support/console-host';
import { type EnsembleMember, MixedEnsemble } from '../support/ensemble-members';
import { freePort } from '../support/ports';
import { restartWebhook } from '../support/restart-webhook';
import { until } from '../support/wait';
import { Writer } from '../support/writer';

/** Two of Apache's members count digest mismatches after their restart, and the data of only one of them differs. */

const logHeaderBytes = 16;

function entryOf(payload: Buffer): Buffer {
  const head = Buffer.alloc(12);
  head.writeUInt32BE(adler32(payload) >>> 0, 4);
  head.writeInt32BE(payload.length, 8);
  return Buffer.concat([head, payload, Buffer.from('B')]);
}

function rewriteLog({ dataDir }: EnsembleMember, change: (payloads: Buffer[]) => Buffer[]): void {
  const folder = path.join(dataDir, 'version-2');
  const file = path.join(
    folder,
    readdirSync(folder)
      .filter((name) => name.startsWith('log.'))
      .sort()
      .at(-1)!,
  );
  const payloads: Buffer[] = [];
  readLog(file, (payload) => void payloads.push(Buffer.from(payload)));
  const header = readFileSync(file).subarray(0, logHeaderBytes);
  writeFileSync(file, Buffer.concat([header, ...change(payloads).map(entryOf), Buffer.alloc(64)]));
}

const loggedTwice = (payloads: Buffer[]) => [...payloads, ...payloads];
const otherValue = (payloads: Buffer[]) =>
  payloads.map((payload) => Buffer.from(payload.toString('latin1').replace('value', 'other'), 'latin1'));

test('an idle restart accepts a member with duplicate log entries, and stops at one with other data', async () => {
  const ensemble = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'], isSteady: true });
  onTestFinished(() => ensemble.stop());
  for (const name of ['/a', '/b', '/c'])
    for (const { port } of ensemble.members) await new Writer(port).create(name + port, 'value');
  const changes = [loggedTwice, otherValue];
  const restarted = [] as EnsembleMember[];
  const webhook = restartWebhook(async (id) => {
    const member = ensemble.member(id);
    await member.halt();
    rewriteLog(member, changes[restarted.push(member) - 1]!);
    await member.start();
  });
  const port = await freePort();
  await once(webhook.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void webhook.close());
  const url = new Secret(`http://127.0.0.1:${port}/`);
  const settings = cluster(
    'shop',
    ensemble.members.map((member) => member.port),
  );
  const host = startServices([
    { ...settings, restart: { way: 'webhook', url, calmSeconds: 0, returnSeconds: 120 } },
  ]);
  onTestFinished(() => host.stop());

  const params = (await callRoute(start, 'POST', 'shop', { body: {} })).body;
  const plan = await until(
    'the plan ends',
    async () => {
      const { body } = await callRoute(view, 'GET', 'shop', { params });
      return body.state === 'running' ? undefined : body;
    },
    170_000,
    500,
  );
  expect(restarted).toHaveLength(2);
  expect(await restarted[0]!.word('mntr')).toMatch(/^zk_digest_mismatches_count\t[1-9]/m);
  expect(plan).toMatchObject({ state: 'stopped', cause: 'data' });
  expect(JSON.stringify(plan)).toContain(`${restarted[1]!.address} came back with data that differs`);
});
