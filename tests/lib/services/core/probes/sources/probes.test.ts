import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import tls from 'node:tls';
import { afterEach, describe, expect, test } from 'vitest';
import type { Member } from '@/lib/base/connection-string';
import { dialerOf } from '@/lib/client/transports';
import { flatten, unprovenMonitor } from '@/lib/services/core/probes/sources/admin-server';
import { parseJsonExactly, quoteWideIntegers } from '@/lib/services/core/probes/sources/json';
import { monitorOf } from '@/lib/services/core/probes/sources/prometheus';
import { probeMember } from '@/lib/services/core/probes/sources/probe-member';
import {
  productOf,
  type ProbeReading,
  roleOf,
  shortVersion,
} from '@/lib/services/core/probes/readings/reading';
import * as certificates from '../../../../../support/tls-certificates';
import { type FakeMember, startFakeMember } from '../../../../../support/fake-member';

const captured = (name: string) =>
  readFileSync(new URL(`../../command-output/apache-3.8.0/${name}`, import.meta.url), 'utf8');
const direct = dialerOf({});
const refusal = (word: string) => `${word} is not executed because it is not in the whitelist.\n`;

const stops: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  await Promise.all(stops.splice(0).map((stop) => stop()));
});

async function fakeMember(answers: Record<string, string | null>): Promise<FakeMember> {
  const fake = await startFakeMember((word) => (word in answers ? answers[word]! : refusal(word)));
  stops.push(fake.stop);
  return fake;
}

/** A fake AdminServer. `replyTo` gets the last part of the path. */
async function adminServer(replyTo: (command: string) => string | undefined): Promise<string> {
  const server = createServer((request, response) => {
    const body = replyTo((request.url ?? '').split('/').at(-1) ?? '');
    response.writeHead(body === undefined ? 404 : 200, { 'content-type': 'application/json' }).end(body);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  stops.push(() => new Promise((resolve) => server.close(resolve)));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/commands`;
}

/** A member that allows only srvr, and counts each word as a packet. */
async function stockMember(srvr: string): Promise<FakeMember> {
  const fake = await startFakeMember((word) =>
    word === 'srvr' ? srvr.replace(/Received: \d+/, `Received: ${fake.words.length}`) : refusal(word),
  );
  stops.push(fake.stop);
  return fake;
}

function probe(
  member: Member,
  adminServer: string | null = null,
  holdsSession = false,
  dialer = direct,
): Promise<ProbeReading> {
  return probeMember({ member, dialer, adminServer, metricsProvider: null, holdsSession });
}

describe('probing a member', () => {
  test('uses mntr, with the zxid from srvr', async () => {
    const fake = await fakeMember({
      mntr: captured('standalone-mntr.txt'),
      srvr: captured('standalone-srvr.txt'),
    });
    const reading = await probe(fake.member);
    expect(reading).toMatchObject({
      up: true,
      role: 'standalone',
      source: 'mntr',
      product: 'apache',
      version: '3.8.0',
    });
    expect(reading.zxid).toMatch(/^0x[0-9a-f]+$/);
    expect(reading.blindSpots).toEqual([]);
    expect(fake.words.sort()).toEqual(['mntr', 'srvr']);
  });

  test('falls back to the AdminServer if mntr is rejected, with the zxid from srvr', async () => {
    const fake = await stockMember(
      captured('standalone-srvr.txt').replace(/Zxid: \w+/, 'Zxid: 0x2000007183d0007'),
    );
    const monitor = () =>
      captured('admin-monitor.txt').replace(/(?<="packets_received" : )\d+/, `${fake.words.length}`);
    const reading = await probe(fake.member, await adminServer(monitor));
    expect(reading).toMatchObject({
      up: true,
      role: 'standalone',
      source: 'adminServer',
      zxid: '0x2000007183d0007',
    });
    expect(reading.znodes).toBeGreaterThan(0);
  });

  test('falls back to srvr, suggests the setting that enables mntr, and says where no AdminServer answers', async () => {
    const fake = await fakeMember({ srvr: captured('leader-srvr.txt') });
    const url = await adminServer(() => undefined);
    const reading = await probe(fake.member, url);
    expect(reading).toMatchObject({
      up: true,
      role: 'leader',
      source: 'srvr',
      zxid: '0x100000000',
      watches: null,
    });
    expect(reading.blindSpots).toMatchObject([
      { enableWith: '4lw.commands.whitelist=srvr, mntr, cons, dump, wchs, wchp, conf, envi, hash, ruok' },
      // It may be on and out of reach, so a restart may not help.
      { what: 'adminServer', message: `No AdminServer answers at ${new URL(url).host}.`, enableWith: null },
    ]);
    const old = await fakeMember({ srvr: captured('leader-srvr.txt').replace('3.8.0', '3.4.14') });
    expect((await probe(old.member, url)).blindSpots.map(({ what }) => what)).toEqual(['mntr']);
  });

  test('falls back to the Prometheus endpoint, with the role and zxid from srvr', async () => {
    const fake = await stockMember(captured('leader-srvr.txt'));
    const text = '# TYPE watch_count gauge\nwatch_count 7.0\nnum_alive_connections 3.0\nznode_count 9.0\n';
    const probeWith = async (metrics: () => string) =>
      probeMember({
        member: fake.member,
        dialer: direct,
        adminServer: null,
        holdsSession: false,
        metricsProvider: await adminServer(metrics),
      });
    const reading = await probeWith(() => `${text}packets_received ${fake.words.length}.0\n`);
    expect(reading).toMatchObject({
      up: true,
      role: 'leader',
      source: 'prometheus',
      zxid: '0x100000000',
      watches: 7,
      connections: 3,
      znodes: 9,
      version: '3.8.0',
    });
    expect(reading.blindSpots.map(({ what }) => what)).toEqual(['mntr']);
    // Neither another service on that port nor another server with an equal count is mistaken for the member.
    expect((await probeWith(() => 'up 1\n')).source).toBe('srvr');
    const count = fake.words.length + 2;
    expect((await probeWith(() => `${text}packets_received ${count}.0\n`)).source).toBe('srvr');
  });

  test('maps Prometheus summaries and quantiles to mntr keys', () => {
    const values = monitorOf(
      'fsynctime_count 4.0\nfsynctime_sum 10.0\nreadlatency{quantile="0.99",} 3.0\nreadlatency{quantile="0.5",} NaN\n' +
        'read_latency_per{key="a",} 1.0\nuptime 1.2E7\nconnection_rejected_total 4.0\n',
    );
    expect(Object.fromEntries(values)).toMatchObject({
      avg_fsynctime: '2.5',
      p99_readlatency: '3.0',
      uptime: '1.2E7',
      // This is a counter since ZooKeeper 3.10.
      connection_rejected: '4.0',
    });
    expect(values.has('p50_readlatency')).toBe(false);
    expect(values.has('read_latency_per')).toBe(false);
  });

  test('reports a member that closes the connection on every word as up with an unknown role', async () => {
    const fake = await fakeMember({ mntr: '', srvr: '' });
    expect(await probe(fake.member)).toMatchObject({ up: true, role: 'unknown', source: 'client' });
  });

  test('a member without a quorum is up and looking', async () => {
    const text = captured('not-serving.txt');
    const fake = await fakeMember({ mntr: text, srvr: text });
    const reading = await probe(fake.member);
    expect(reading).toMatchObject({ up: true, role: 'looking' });
    expect(reading.blindSpots[0]?.what).toBe('notServing');
  });

  test('a hung member is down after each command times out twice, unless it holds the console’s session', async () => {
    const fake = await fakeMember({ mntr: null, srvr: null });
    const [down, held] = await Promise.all([probe(fake.member), probe(fake.member, null, true)]);
    expect(down).toMatchObject({ up: false, role: 'down', source: 'none' });
    expect(down.fault).toContain('did not answer within 2000 ms');
    expect(held).toMatchObject({ up: true, source: 'client', fault: down.fault });
    expect(held.blindSpots.map((spot) => spot.enableWith)).toEqual([null]);
    const words = ['mntr', 'srvr'];
    expect([...fake.words].sort()).toEqual(words.flatMap((word) => [word, word, word, word]));
  });
});

describe('a member that misbehaves', () => {
  test('retries a lost response at once and reports the member as up', async () => {
    const asked = new Map<string, number>();
    const fake = await startFakeMember((word) => {
      asked.set(word, (asked.get(word) ?? 0) + 1);
      return asked.get(word) === 1 ? null : captured(`standalone-${word}.txt`);
    });
    stops.push(fake.stop);
    expect(await probe(fake.member)).toMatchObject({ up: true, role: 'standalone', source: 'mntr' });
    expect(Object.fromEntries(asked)).toEqual({ mntr: 2, srvr: 2 });
  });

  test('reports a member that refuses connections as down', async () => {
    const fake = await fakeMember({});
    await fake.stop();
    stops.splice(0);
    const reported = await probe(fake.member);
    expect(reported).toMatchObject({ up: false, role: 'down' });
    expect(reported.fault).toContain('refuses connections');
  });

  test('does not report a member that resets connections, as at maxClientCnxns, as down', async () => {
    const fake = await startFakeMember((_word, socket) => {
      socket.resetAndDestroy();
      return null;
    });
    stops.push(fake.stop);
    const reported = await probe(fake.member);
    expect(reported).toMatchObject({ up: true, role: 'unknown', source: 'client' });
    expect(reported.fault).toContain('maxClientCnxns');
    expect(reported.blindSpots.map(({ what }) => what)).toEqual(['closes']);
  });

  test('reports a hanging mntr as unanswered, not rejected, if srvr responds', async () => {
    const fake = await fakeMember({ mntr: null, srvr: captured('standalone-srvr.txt') });
    const reported = await probe(fake.member);
    expect(reported).toMatchObject({ up: true, source: 'srvr' });
    expect(reported.blindSpots).toEqual([
      {
        what: 'mntrUnanswered',
        message: expect.stringContaining('did not answer') as string,
        faultCode: { code: 'hangs', member: `127.0.0.1:${fake.member.port}`, detail: '2000' },
        enableWith: null,
      },
    ]);
    expect(reported.faultCode).toBeUndefined();
  });

  test('times out on a response that trickles in and never ends', async () => {
    const fake = await startFakeMember((_word, socket) => {
      const drops = setInterval(() => socket.write('zk_x\t1\n'), 50);
      socket.on('close', () => clearInterval(drops));
      return null;
    });
    stops.push(fake.stop);
    expect(await probe(fake.member)).toMatchObject({ up: false });
    expect(fake.openMost()).toBeLessThanOrEqual(4);
  });

  test('reports unusable TLS settings as a failed probe instead of throwing', async () => {
    const tls = { ca: 'no certificate', cert: 'none', key: null, servername: null };
    const { member } = await fakeMember({});
    const reported = await probe(member, null, false, dialerOf({ tls }));
    expect(reported).toMatchObject({ up: false, role: 'down' });
    expect(reported.fault).toContain('cannot be reached (ERR_OSSL_PEM_NO_START_LINE)');
  });
});

describe('over TLS', () => {
  const { caPem: ca, clientPem: cert, clientKey, memberPem, memberKey } = certificates;
  const settings = { ca, cert, key: clientKey, servername: null };
  const serving = { cert: memberPem, key: memberKey, ca, requestCert: true, rejectUnauthorized: true };

  test('sends four-letter words over TLS with the cluster’s certificate', async () => {
    const server = tls.createServer(serving, (socket) => {
      socket.once('data', (word) => socket.end(captured(`standalone-${word.toString()}.txt`)));
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    stops.push(() => new Promise((resolve) => server.close(resolve)));
    const member = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
    const target = {
      member,
      dialer: dialerOf({ tls: settings }),
      adminServer: null,
      metricsProvider: null,
      holdsSession: false,
    };
    expect(await probeMember(target)).toMatchObject({ up: true, source: 'mntr', role: 'standalone' });
    const other = { ...settings, ca: certificates.otherCaPem };
    expect(await probeMember({ ...target, dialer: dialerOf({ tls: other }) })).toMatchObject({ up: false });
  });

  test('trusts an HTTPS AdminServer only through the cluster’s CA', async () => {
    const server = https.createServer(serving, (_request, response) => {
      response.end(captured('admin-monitor.txt'));
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    stops.push(() => new Promise((resolve) => server.close(resolve)));
    const adminBase = `https://127.0.0.1:${(server.address() as AddressInfo).port}/commands`;
    const target = { member: { host: '127.0.0.1', port: 1 }, adminServer: adminBase };
    const trusting = { ...target, dialer: dialerOf({ tls: settings }) };
    expect((await unprovenMonitor(trusting))?.has('znode_count')).toBe(true);
    expect(await unprovenMonitor({ ...target, dialer: direct })).toBeNull();
  });

  test('does not follow AdminServer redirects or read oversized responses', async () => {
    let followed = 0;
    const server = createServer((request, response) => {
      if (request.url === '/elsewhere') followed += 1;
      if (request.url === '/commands/monitor') response.writeHead(302, { location: '/elsewhere' });
      response.end(
        request.url === '/large/monitor' ? `{"command":"monitor","a":"${'x'.repeat(2_000_000)}"}` : '{}',
      );
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    stops.push(() => new Promise((resolve) => server.close(resolve)));
    const adminBase = `http://127.0.0.1:${(server.address() as AddressInfo).port}/commands`;
    const target = { member: { host: '127.0.0.1', port: 1 }, adminServer: adminBase, dialer: direct };
    expect(await unprovenMonitor(target)).toBeNull();
    expect(
      await unprovenMonitor({ ...target, adminServer: adminBase.replace('commands', 'large') }),
    ).toBeNull();
    expect(followed).toBe(0);
  });
});

describe("AdminServer's numbers", () => {
  test('keeps 64-bit IDs exact and leaves digits inside strings unchanged', () => {
    expect(parseJsonExactly('{"session_id" : 144115218547277831, "at": -9223372036854775808}')).toEqual({
      session_id: '144115218547277831',
      at: '-9223372036854775808',
    });
    const text = '{"a":"144115218547277831 \\" 144115218547277831","b":1795388977960,"c":1.25e3}';
    expect(quoteWideIntegers(text)).toBe(text);
  });

  test('reads the exact session ID from Apache’s connections reply', () => {
    const fields = flatten(parseJsonExactly(captured('admin-connections-one.txt')), '');
    expect(BigInt(fields.get('connections.0.session_id')!).toString(16)).toBe('100002530e50002');
  });
});

test.each([
  ['3.8.4-0123456789012345678901234567890123456789, built on 2024-01-01', '3.8.4', 'apache'],
  ['3.6.4--d65253dcf68e9097c6e95a126463fd5fdeb4521c, built on 12/18/2022 18:10 GMT', '3.6.4', 'apache'],
  ['3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC', '3.8.0', 'apache'],
  ['3.8.4-zoodeck-0.1.0, built on 2026-11-22 23:12 UTC', '3.8.4-zoodeck-0.1.0', 'zoodeck'],
  ['v24.3.2.23-lts, built on x', 'v24.3.2.23-lts', null],
])('shortens the version line %j to %j', (line, short, product) => {
  expect(shortVersion(line)).toBe(short);
  expect(productOf(line)).toBe(product);
});

test.each([
  ['leader', 'leader'],
  ['follower', 'follower'],
  ['observer', 'observer'],
  ['standalone', 'standalone'],
  ['read-only', 'readOnly'],
  ['candidate', 'unknown'],
])('a member in the mode %s has the role %s', (mode, role) => {
  expect(roleOf(mode)).toBe(role);
});
