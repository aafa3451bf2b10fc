import net, { type Socket } from 'node:net';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ClusterRequest } from '@/lib/api/managed-clusters';
import { form, listen, resolveNames, startConsole } from '../lib/services/entry/managed-clusters/scene';
import { connectTo } from '../support/connect';
import { startApacheEnsemble, type Ensemble } from '../support/ensemble';
import { startMember } from '../support/member';
import { ensemblePorts } from '../support/ports';
import { startEnsemble } from '../support/test-ensemble';

/** Three stock Apache members on one host, whose server lines have no client ports, as in tutorials. */

let ensemble: Ensemble;
beforeAll(async () => {
  ensemble = await startApacheEnsemble(3, { hasAdjacentPorts: true, isStock: true });
  // A new JVM is slow to serve its first session, and the connection test waits only a few seconds.
  for (const { port } of ensemble.members) {
    const client = connectTo(port);
    await client.getACL('/').finally(() => client.close());
  }
});
afterAll(() => ensemble?.stop());

const withoutEndpoints = { adminServer: false, metricsProvider: false } as const;

async function checked(body: ClusterRequest): Promise<string[]> {
  const { checkedMembers } = (await form.test({ ...withoutEndpoints, ...body }, { checkOthers: 'true' }))
    .body;
  return checkedMembers.map(
    ({ member, isGuessed, state }) => `${member} ${isGuessed ? 'guessed' : 'listed'} ${state}`,
  );
}

function forward(client: Socket, port: number): void {
  const member = net.connect(port, '127.0.0.1').on('error', () => client.destroy());
  client.on('close', () => member.destroy());
  client.pipe(member).pipe(client);
}

test('each member leads to the other two, also with a chroot', async () => {
  await startConsole();
  const addresses = ensemble.members.map(({ address }) => address);
  for (const address of addresses)
    expect(await checked({ connect: `${address}/zookeeper` })).toEqual(
      addresses.filter((other) => other !== address).map((other) => `${other} guessed confirmed`),
    );
  expect(await checked({ connect: ensemble.address })).toEqual([]);
});

test('a guess is confirmed only if it leads to that member, and it never gets the credentials', async () => {
  const [standalone, strangers] = await Promise.all([
    startMember('zoodeck'),
    startEnsemble({ kinds: ['zoodeck', 'zoodeck'], isSteady: true }),
  ]);
  onTestFinished(() => standalone.stop());
  await startConsole();
  const [first, second, third] = ensemble.members.map(({ port }) => port) as [number, number, number];
  const port = await ensemblePorts();
  let serve: (client: Socket) => void;
  let received = '';
  await listen((client) => forward(client, first), '127.0.0.1', port);
  const guessed = await listen(
    (client) => serve(client.on('data', (bytes: Buffer) => (received += bytes.toString('latin1')))),
    '127.0.0.1',
    port + 1,
  );
  const body = { connect: `127.0.0.1:${port}`, auth: [{ scheme: 'digest', secret: 'ann:hunter2' }] };
  expect((await form.test({ ...withoutEndpoints, ...body })).body.checkedMembers).toEqual([]);
  expect(guessed.sockets).toEqual([]);
  for (const [target, state] of [
    [second, 'confirmed'],
    [first, 'foreign'],
    [third, 'foreign'],
    [standalone.port, 'foreign'],
    [strangers.members[1]!.port, 'foreign'],
    [null, 'foreign'],
  ] as const) {
    serve = (client) => (target === null ? client.end('220 mail server\r\n') : forward(client, target));
    expect(await checked(body)).toEqual([
      `${guessed.address} guessed ${state}`,
      `127.0.0.1:${port + 2} guessed noAnswer`,
    ]);
  }
  // A member without a quorum cannot say who it is.
  serve = (client) => client.end('This ZooKeeper instance is not currently serving requests\n');
  expect((await checked(body))[0]).toBe(`${guessed.address} guessed unconfirmed`);
  expect(received).toContain('/zookeeper/config');
  expect(received).not.toMatch(/hunter2|mntr/);
});

test('listed addresses are checked, except on hosts that are not allowed', async () => {
  const forbidden = await listen(undefined, '127.0.0.2');
  const own = await startEnsemble({
    kinds: ['zoodeck', 'zoodeck'],
    clientPortInLine: true,
    isSteady: true,
    config: {
      'server.30': 'zoo30.invalid:2888:3888:observer;2181',
      'server.40': `zoo40.invalid:2888:3888:observer;${forbidden.address}`,
    },
  });
  const [first, second] = own.members.map(({ address }) => address);
  resolveNames({});
  await startConsole({ manage: { hosts: ['127.0.0.1', '*.invalid'] } });
  expect(await checked({ connect: first! })).toEqual([
    `${second} listed confirmed`,
    'zoo30.invalid:2181 listed unresolved',
    `${forbidden.address} listed notAllowed`,
  ]);
  expect(forbidden.sockets).toEqual([]);
});
