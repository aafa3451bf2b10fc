import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { canUnshare } from '../runner/own-network';
import { runToEnd } from '../support/child';
import { startConsole } from '../support/console';
import { root, startMember } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

/** A member and the console listen as in the image. This file has its own network namespace. */

const imageHost = /ZOODECK_HOST=(\S+)/.exec(readFileSync(path.join(root, 'Dockerfile'), 'utf8'))![1]!;

beforeAll(() => {
  if (!canUnshare)
    throw new Error('This test changes network settings, so it needs root for its own namespace.');
});

function setIpv6Flag(name: string): void {
  const file = `/proc/sys/net/ipv6/${name}`;
  writeFileSync(file, '1');
  onTestFinished(() => writeFileSync(file, '0'));
}

/** Checks the ports over each of `hosts`. The console reaches the member through the first. */
async function expectServing(hosts: readonly string[], env: Record<string, string> = {}): Promise<number> {
  const config = { clientPortAddress: hosts.length > 1 ? '::' : '0.0.0.0', 'admin.serverAddress': '0.0.0.0' };
  const member = await startMember('zoodeck', { admin: true, config, env });
  onTestFinished(() => member.stop());
  const console = await startConsole({
    env: { ...env, ZOODECK_HOST: imageHost },
    config: JSON.stringify({
      login: { proxy: { userHeader: 'x-user' } },
      trustedProxies: ['127.0.0.0/8', '::1'],
      roles: [{ name: 'all', who: ['*'], can: ['all'] }],
      clusters: [
        { id: 'a', connect: `${hosts[0]}:${member.port}`, adminServer: false, metricsProvider: false },
      ],
    }),
  });
  onTestFinished(() => console.stop());
  const printed = /Console: +(\S+)/.exec(console.child.output())![1]!;
  let version = 0;
  for (const origin of [printed, ...hosts.map((host) => `http://${host}:${console.port}`)]) {
    const headers = { origin, 'x-user': 'ann', 'content-type': 'application/json' };
    const body = JSON.stringify({ path: '/', data: '', version: version++ });
    const written = await fetch(`${origin}/api/clusters/a/data`, { method: 'PUT', headers, body });
    expect(written.status, await written.text()).toBe(200);
    const page = await fetch(`${origin}/c/a/tree`, { headers });
    expect([page.status, new URL(page.url).origin]).toEqual([200, origin]);
  }
  for (const host of hosts)
    expect((await fetch(`http://${host}:${member.adminPort}/commands/ruok`)).status).toBe(200);
  const probe = { env: { ...env, ZOODECK_PORT: String(console.port), ZOOCFGDIR: console.dataDir } };
  expect(await runToEnd(path.join(root, 'server/deploy/healthcheck.sh'), [], probe)).toContain('200');
  return console.port;
}

test('both families are served, even if sockets are IPv6-only by default', async () => {
  setIpv6Flag('bindv6only');
  await runToEnd('ip', ['address', 'add', 'fd00::7/128', 'dev', 'lo', 'nodad']);
  const port = await expectServing(['[::1]', '127.0.0.1']);
  // A pod's address is accepted for probes, but it is not an allowed host name.
  const statusOf = async (route: string) => (await fetch(`http://[fd00::7]:${port}/api/${route}`)).status;
  expect([await statusOf('health'), await statusOf('clusters')]).toEqual([200, 421]);
});

test('IPv4 is served if IPv6 is switched off', async () => {
  setIpv6Flag('conf/lo/disable_ipv6');
  const port = await expectServing(['127.0.0.1']);
  await expect(fetch(`http://[::1]:${port}`)).rejects.toThrow('fetch failed');
});

test('IPv4 is served if the kernel has no IPv6', async () => {
  const home = await tempDir('no-ipv6');
  onTestFinished(() => removeDir(home));
  const library = path.join(home, 'no-ipv6.so');
  await runToEnd('gcc', [
    '-Wall',
    '-shared',
    '-fPIC',
    '-o',
    library,
    path.join(root, 'tests/support/no-ipv6.c'),
  ]);
  const port = await expectServing(['127.0.0.1'], { LD_PRELOAD: library });
  await expect(fetch(`http://[::1]:${port}`)).rejects.toThrow('fetch failed');
});
