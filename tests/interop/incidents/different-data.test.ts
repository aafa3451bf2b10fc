import { readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as members from '@/app/api/clusters/[cluster]/ensemble/route';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import type { MembersView } from '@/lib/api/members';
import type { OverviewResponse } from '@/lib/api/overview';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { agreementMonitor } from '@/lib/services/ensemble/agreement/agreement-monitor';
import { callRoute, cluster, startServices } from '../../support/console-host';
import { MixedEnsemble, type EnsembleMember, type EnsembleOptions } from '../../support/ensemble-members';
import type { ServerKind } from '../../support/member';
import { until } from '../../support/wait';

/** A follower loses one transaction log and its newer snapshots. It then rejoins with the leader's zxid. */

interface Scene {
  readonly options: EnsembleOptions;
  /** The writes that the follower loses. */
  readonly loses: 'znodes' | 'values';
  readonly isBusy: boolean;
  readonly by: RegExp;
}

const three = (kind: ServerKind): ServerKind[] => [kind, kind, kind];
const srvrOnly = { '4lw.commands.whitelist': 'srvr' };
const scenes: readonly (readonly [string, Scene])[] = [
  [
    'only srvr',
    { options: { kinds: three('apache'), config: srvrOnly }, loses: 'znodes', isBusy: true, by: /^znodes/ },
  ],
  ['digests', { options: { kinds: three('apache') }, loses: 'values', isBusy: true, by: /^digest/ }],
  [
    'mntr at rest',
    {
      options: { kinds: three('apache'), config: { '4lw.commands.whitelist': 'srvr,mntr' } },
      loses: 'values',
      isBusy: false,
      by: /^mismatches/,
    },
  ],
  ['3.4', { options: { kinds: three('apache 3.4') }, loses: 'values', isBusy: false, by: /^dataBytes/ }],
  ['3.5', { options: { kinds: three('apache 3.5') }, loses: 'znodes', isBusy: true, by: /^znodes/ }],
  [
    'mixed servers and an observer',
    {
      options: { kinds: ['apache', 'zoodeck', 'apache 3.9', 'zoodeck'], observers: [1] },
      loses: 'znodes',
      isBusy: true,
      by: /^(znodes|digest)/,
    },
  ],
];

/** Keeps creating and deleting znodes, singly and in multis, until the returned function is called. */
function keepWriting(client: ZooKeeperClient): () => Promise<unknown> {
  let isStopped = false;
  const write = async (writer: number): Promise<void> => {
    for (let round = 0; !isStopped; round += 1) {
      const paths = Array.from({ length: writer * 5 + 1 }, (_, index) => `/load-${writer}-${round}-${index}`);
      const acl = [...openAcl];
      await client.multi(paths.map((one) => ({ op: 'create', path: one, data: null, acl, flags: 0 })));
      await client.multi(paths.map((one) => ({ op: 'delete', path: one, version: -1 })));
    }
  };
  const writers = Promise.all([0, 1, 2].map(write));
  return () => ((isStopped = true), writers);
}

const orders = Array.from({ length: 300 }, (_, index) => `/order-${index}`);

async function fill(client: ZooKeeperClient, loses: Scene['loses']): Promise<void> {
  const data = Buffer.from('new');
  if (loses === 'values')
    await client.multi(orders.map((one) => ({ op: 'create', path: one, data, acl: [...openAcl], flags: 0 })));
  for (const one of orders)
    await (loses === 'values'
      ? client.setData(one, Buffer.from('paid'), -1)
      : client.create(one, data, openAcl, 'persistent'));
}

/** Returns each order's version, or null if it is missing. */
const ordersOn = (client: ZooKeeperClient): Promise<(number | null)[]> =>
  Promise.all(
    orders.map((one) =>
      client.getData(one).then(
        ({ value }) => value.stat.version,
        () => null,
      ),
    ),
  );

/** Deletes the second log of the writes of `fill`, and every snapshot that could replace it. */
async function damage(member: EnsembleMember): Promise<void> {
  await member.halt();
  const folder = path.join(member.dataDir, 'version-2');
  const names = await readdir(folder);
  const zxidOf = (name: string): bigint => BigInt(`0x${name.split('.')[1]}`);
  const logs = names
    .filter((name) => name.startsWith('log.'))
    .sort((left, right) => Number(zxidOf(left) - zxidOf(right)));
  const snapshots = names.filter((name) => name.startsWith('snapshot.') && zxidOf(name) > zxidOf(logs[0]!));
  for (const name of [logs[1]!, ...snapshots]) await rm(path.join(folder, name));
  await member.start();
  await member.serving();
}

const overviewWhen = (
  what: string,
  isReady: (view: OverviewResponse) => boolean,
): Promise<OverviewResponse> =>
  until(what, async () => {
    const view = (await callRoute(overview.GET, 'GET', 'shop')).body as OverviewResponse;
    return isReady(view) ? view : undefined;
  });

test.each(scenes)(
  'only a member that has lost writes is reported to differ, with %s',
  async (_, { options, loses, isBusy, by }) => {
    const config = { snapCount: 100, ...options.config };
    const ensemble = await MixedEnsemble.start({ ...options, config, isSteady: true });
    onTestFinished(() => ensemble.stop());
    const leader = await ensemble.leader();
    const victim = ensemble.members.find((member) => member !== leader)!;
    const client = ensemble.client([leader.id], 30_000);
    await fill(client, loses);
    const settings = cluster(
      'shop',
      ensemble.members.map(({ port }) => port),
    );
    const host = startServices([settings]);
    onTestFinished(() => host.stop());
    const startWriting = () => (isBusy ? keepWriting(client) : async () => undefined);
    let stopWriting = startWriting();
    onTestFinished(async () => void (await stopWriting()));

    await overviewWhen('the members agree', ({ criteria }) => criteria?.agreement.state === 'met');
    // Far more rounds than usual, without digests, and for longer than a proof takes.
    const beganAt = Date.now();
    for (let round = 0; isBusy && (round < 30 || Date.now() - beganAt < 5_000); round += 1) {
      await agreementMonitor(settings).compareWith(new Map());
      expect(agreementMonitor(settings).poll(Date.now()).differences).toEqual([]);
    }

    // A follower that misses many writes gets a snapshot, which would repair it.
    await stopWriting();
    await damage(victim);
    stopWriting = startWriting();
    expect(await ordersOn(ensemble.client([victim.id], 30_000))).not.toEqual(await ordersOn(client));
    const seen = await overviewWhen('it is named', ({ problems }) =>
      problems.some(({ kind }) => kind === 'dataDiffers'),
    );
    expect(seen.problems.filter(({ kind }) => kind === 'dataDiffers')).toMatchObject([
      { member: victim.address, tone: 'danger', words: { by: expect.stringMatching(by) } },
    ]);
    expect(seen.criteria?.agreement.state).toBe('failed');
    expect(seen.members.filter((one) => one.hasDifferentData).map(({ name }) => name)).toEqual([
      victim.address,
    ]);
    const page = (await callRoute(members.POST, 'POST', 'shop')).body.reading as MembersView;
    expect(page.agreement).toMatchObject({ result: 'different', differences: [{ member: victim.address }] });

    await victim.halt();
    await rm(path.join(victim.dataDir, 'version-2'), { recursive: true });
    await victim.start();
    await victim.serving();
    await until('it is repaired', async () => {
      await agreementMonitor(settings).compareWith(new Map());
      const { body } = await callRoute(members.POST, 'POST', 'shop');
      const { result, withoutDigest } = (body.reading as MembersView).agreement;
      // The repaired member logs its first digest up to 128 transactions later.
      return result.startsWith('same') || withoutDigest?.join() === victim.address || undefined;
    });
  },
);
