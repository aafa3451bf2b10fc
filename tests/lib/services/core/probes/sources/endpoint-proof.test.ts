import { expect, onTestFinished, test } from 'vitest';
import { memberUrlOf } from '@/lib/config/member-url';
import { parseSrvr } from '@/lib/services/core/command-output/state';
import { adminReply, adminTarget } from '@/lib/services/core/probes/sources/admin-server';
import { EndpointProof } from '@/lib/services/core/probes/sources/endpoint-proof';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { Random } from '../../../../../sim/random';
import { cluster } from '../../../../../support/console-host';
import { startInProcess } from '../../../../../support/in-process';
import { freePorts } from '../../../../../support/ports';
import { removeDir, tempDir } from '../../../../../support/temp';
import { codeOf, form, startConsole } from '../../../entry/managed-clusters/scene';

/** An AdminServer or a Prometheus endpoint is used only if it is the member's own. */

test('the proof accepts a member’s own endpoint under any load, and no other with a count near the member’s', async () => {
  for (let seed = 0; seed < 300; seed += 1) {
    const random = new Random(seed);
    const busyMax = random.pick([0, 0, 3, 500]);
    const member = { received: random.int(0, 20) };
    const other = { received: Math.max(0, member.received + random.int(-2, 12)) };
    let owner = random.pick([member, other]);
    const askSrvr = async () => {
      member.received += 1 + random.int(0, busyMax);
      return parseSrvr(`Received: ${member.received}\nMode: standalone\n`);
    };
    const read = async () => {
      member.received += random.int(0, busyMax);
      return { result: new Map([['packets_received', String(owner.received)]]) };
    };
    const proof = new EndpointProof();
    const isUsed = async () =>
      typeof (await proof.read({ url: 'http://zk:8080', read, askSrvr }, await askSrvr())) !== 'string';
    for (let round = 0; round < 4; round += 1) {
      expect(await isUsed(), `seed ${seed}`).toBe(owner === member);
      // srst
      if (random.chance(0.3)) member.received = 0;
    }
    // Another server takes the port.
    owner = { received: random.pick([0, member.received + 10_000]) };
    expect(await isUsed(), `seed ${seed}`).toBe(false);
  }
});

/** Two idle standalone servers that allow only srvr, and so report equal figures. */
async function startTwins() {
  const dir = await tempDir('endpoint-proof');
  const adminPorts = await freePorts(2);
  const servers = await Promise.all(
    adminPorts.map((port) =>
      startInProcess(`${dir}/${port}`, {
        'admin.enableServer': 'true',
        'admin.serverPort': port,
        'admin.serverAddress': '127.0.0.1',
        '4lw.commands.whitelist': 'srvr',
      }),
    ),
  );
  onTestFinished(async () => {
    for (const server of servers) await server.close();
    await removeDir(dir);
  });
  const folders = adminPorts.map((port) => expect.stringContaining(`/${port}`) as string);
  const urlOf = (...indexes: number[]) =>
    `http://{host}:${indexes.map((index) => adminPorts[index]).join(',')}/commands`;
  return { ports: servers.map(({ port }) => port), urlOf, folders };
}

test('of two idle servers with equal counts, only its owner uses an AdminServer', async () => {
  const { ports, urlOf, folders } = await startTwins();
  const clusters = [
    cluster('one', ports, { adminServer: urlOf(1) }),
    cluster('each', ports, { adminServer: urlOf(0, 1) }),
  ];
  await startConsole({}, clusters);
  const found = [];
  for (const settings of clusters) {
    const readings = await clusterProber(settings).refresh(0);
    for (const [index, { source, blindSpots }] of [...readings.values()].entries()) {
      const target = adminTarget(settings, settings.members[index]!);
      const reply = await adminReply(target, 'configuration', { timeoutMs: 10_000, bytesMax: 10_000 });
      found.push([
        source,
        blindSpots.at(-1)?.what,
        (reply?.value as { data_dir: string } | undefined)?.data_dir,
      ]);
    }
  }
  expect(found).toEqual([
    ['srvr', 'sharedAdminServer', undefined],
    ['adminServer', undefined, folders[1]],
    ['adminServer', undefined, folders[0]],
    ['adminServer', undefined, folders[1]],
  ]);
});

test('the connection test asks the AdminServer, and says if it is another server’s', async () => {
  const { ports, urlOf } = await startTwins();
  await startConsole();
  const tested = (adminServer: string | false) =>
    form.test({ connect: `127.0.0.1:${ports[0]}`, adminServer, metricsProvider: false });
  const words = async (adminServer: string | false) =>
    ((await tested(adminServer)).body.members[0]!.steps as { status: string; message: { en: string } }[])
      .slice(-2)
      .map(({ status, message }) => `${status}: ${message.en}`);
  expect(await words(urlOf(0))).toEqual(Array(2).fill(expect.stringMatching(/^ok: .*its AdminServer/)));
  expect((await words(urlOf(1)))[0]).toMatch(/^warning: .*belongs to another server/);
  expect((await words(false))[0]).toMatch(/^warning: .*most metrics will be missing/);
  const refused = await tested(urlOf(0, 1));
  expect([codeOf(refused), refused.body.error!.message]).toEqual([
    'BAD_REQUEST',
    'The URL must have one port, or one for each address in connect (1), but has 2.',
  ]);
});

test('a URL takes the member’s host, bracketed if it is an IPv6 address, and the member’s port', () => {
  const members = [
    { host: 'zk1', port: 2181 },
    { host: '::1', port: 2182 },
  ];
  const urls = (url: string | null) => members.map((member) => memberUrlOf(url, members, member));
  expect(urls('http://{host}:8080/commands/')).toEqual([
    'http://zk1:8080/commands',
    'http://[::1]:8080/commands',
  ]);
  expect(urls('https://{host}:1,2/a:3,4')).toEqual(['https://zk1:1/a:3,4', 'https://[::1]:2/a:3,4']);
  expect(urls(null)).toEqual([null, null]);
});
