import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:net';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { findEnsembles } from '@/lib/services/entry/start/local-ensembles';
import { MixedEnsemble } from '../support/ensemble-members';
import { startMember } from '../support/member';
import { freePorts } from '../support/ports';
import { startServices, type ServicesHost } from '../support/console-host';
import { until } from '../support/wait';

// Servers on neighbouring ports share an offer only if they are one ensemble. Both ensembles are empty, and have the same ids.

let host: ServicesHost;
let one: MixedEnsemble;
let other: MixedEnsemble;

beforeAll(async () => {
  host = startServices([]);
  one = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'], isStock: true, isSteady: true });
  other = await MixedEnsemble.start({ kinds: ['zoodeck', 'zoodeck', 'zoodeck'], isSteady: true });
});
afterAll(async () => {
  await host?.stop();
  await one?.stop();
  await other?.stop();
});

const offers = async (...members: { port: number }[]) =>
  (await findEnsembles(members.map(({ port }) => port))).map(({ connect }) => connect);

test('the members of a stock ensemble are one offer', async () => {
  expect(await findEnsembles(one.members.map(({ port }) => port))).toEqual([
    {
      connect: one.members.map(({ address }) => address).join(','),
      isServing: true,
      product: 'Apache ZooKeeper',
      version: expect.stringMatching(/^3\.\d+\.\d+$/),
      roles: ['follower', 'follower', 'leader'],
      znodes: 5,
    },
  ]);
});

test('members of two ensembles, as behind two port-forwards, are never mixed', async () => {
  for (const own of one.members)
    for (const foreign of other.members)
      expect(await offers(own, foreign)).toEqual([own.address, foreign.address]);
  const first = one.member(1);
  const second = other.member(2);
  const third = one.member(3);
  expect(await offers(first, second, third)).toEqual([`${first.address},${third.address}`, second.address]);
});

test('a standalone server is an offer of its own', async () => {
  const alone = await startMember('zoodeck');
  onTestFinished(() => alone.stop());
  expect(await offers(alone, one.member(2))).toEqual([alone.address, one.member(2).address]);
});

test('a web server, a silent program and a free port are not offered', async () => {
  const ports = await freePorts(3);
  const servers = [
    createHttpServer(),
    createServer((socket) => socket.on('error', () => undefined).resume()),
  ];
  for (const [index, server] of servers.entries())
    await new Promise<void>((resolve) => server.listen(ports[index], '127.0.0.1', resolve));
  onTestFinished(() => servers.forEach((server) => server.close()));
  expect(await findEnsembles(ports)).toEqual([]);
});

test('a member without a quorum is reported as not serving', async () => {
  await Promise.all([one.member(2).kill(), one.member(3).kill()]);
  const found = await until('it has lost its quorum', async () =>
    (await findEnsembles([one.member(1).port])).find(({ isServing }) => !isServing),
  );
  expect(found).toMatchObject({ connect: one.member(1).address, version: null, roles: ['unknown'] });
});
