import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { sessionsResponse } from '@/lib/api/sessions';
import { watchListResponse } from '@/lib/api/watches';
import { memberName } from '@/lib/base/connection-string';
import type { ClusterSettings } from '@/lib/config/settings';
import { lastSessions, readSession, readSessions } from '@/lib/services/ensemble/sessions/sessions';
import { SharedReading } from '@/lib/services/core/probes/caches/shared-reading';
import { lastWatches, readWatches, watchersOf } from '@/lib/services/ensemble/sessions/watches';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { cluster as settings, startServices, type ServicesHost } from '../../../../support/console-host';
import { type FakeMember, startFakeMember } from '../../../../support/fake-member';

const texts = new URL('../../core/command-output/apache-3.8.0/', import.meta.url);
const answerOf = (word: string) =>
  readFileSync(new URL(`${/srvr|mntr/.test(word) ? 'standalone-' : ''}${word}.txt`, texts), 'utf8');
const refusal = (word: string) => `${word} is not executed because it is not in the whitelist.\n`;

let fake: FakeMember;
let host: ServicesHost | undefined;
let refused: readonly string[] = [];
let serial = 0;
beforeEach(async () => {
  refused = [];
  fake = await startFakeMember((word) => (refused.includes(word) ? refusal(word) : answerOf(word)));
});
afterEach(async () => {
  await host?.stop();
  host = undefined;
  await fake.stop();
});

/** Readings are cached per process and cluster, so each test uses its own cluster. */
function cluster(chroot = ''): ClusterSettings {
  const made = settings(`h${(serial += 1)}`, [fake.member.port], { chroot });
  host = startServices([made]);
  return made;
}

const holder = '0x100000e95a40000';

test('queries members only on request, and once for concurrent callers', async () => {
  const made = cluster();
  expect(lastSessions(made).reading).toBe(null);
  expect(readSession(made, holder)).toMatchObject({ head: null, session: null });
  expect(fake.words).toEqual([]);
  await Promise.all([readSessions(made), readSessions(made)]);
  await readSessions(made);
  // The first probe repeats srvr, to establish who answers.
  expect(fake.words.filter((word) => word !== 'srvr').sort()).toEqual(['cons', 'dump', 'mntr']);
  const reading = sessionsResponse.parse(lastSessions(made)).reading!;
  expect(reading.total).toBe(4);
  const row = reading.sessions.find(({ id }) => id === holder);
  expect(row).toMatchObject({ address: '127.0.0.1:35590', host: '127.0.0.1', ephemerals: 5, watches: null });
});

test('finds a session by its decimal ID, with its ephemerals and watches', async () => {
  const made = cluster();
  await readSessions(made);
  await readWatches(made, '');
  const found = readSession(made, '72057656678023168');
  expect(found).toMatchObject({ id: holder, decimal: '72057656678023168', own: false });
  expect(found.ephemerals).toMatchObject({ total: 5, outside: 0 });
  expect(found.watches?.paths).toEqual(['/locks/right/b63cc9db654c4859b8921b37d5242874__lock__0000000000']);
  expect(() => readSession(made, 'drop table')).toThrow('is not a valid session id');
  expect(readSession(made, '0x1').session).toBe(null);
});

test('shows partial results and the whitelist line if a member rejects dump', async () => {
  refused = ['dump'];
  const { sources, sessions } = (await readSessions(cluster())).reading!;
  expect(sessions).toHaveLength(4);
  expect(sessions[0]!.ephemerals).toBe(null);
  const [fault] = sources.filter((source) => source.fault !== null);
  expect(fault).toMatchObject({
    asked: 'dump',
    enableWith: '4lw.commands.whitelist=srvr, mntr, cons, dump, wchs, wchp, conf, envi, hash, ruok',
  });
});

test('the ephemerals of a truncated dump are a lower bound, or unknown', async () => {
  await fake.stop();
  const long = answerOf('dump').replace(
    /Connections dump:[^]*/,
    `0x1:\n${`\t/${'x'.repeat(9_000)}\n`.repeat(1_000)}`,
  );
  fake = await startFakeMember((word) => (word === 'dump' ? long : answerOf(word)));
  const made = cluster();
  const { sessions } = (await readSessions(made)).reading!;
  expect(new Set(sessions.map(({ ephemerals }) => ephemerals))).toEqual(new Set([null]));
  expect(readSession(made, '0x1').ephemerals).toMatchObject({ isComplete: false });
  expect(readSession(made, '0x2').ephemerals).toBe(null);
});

test('falls back to wchc if wchp is rejected', async () => {
  refused = ['wchp'];
  const { counts, reading } = watchListResponse.parse(await readWatches(cluster(), ''));
  expect(counts).toMatchObject({ watches: 6, paths: 6, sessions: 4 });
  expect(reading).toMatchObject({ watches: 6, paths: 6, sessions: 4, pathsMatching: 6, sessionsMatching: 4 });
  expect(reading!.sources[0]!.asked).toBe('wchc');
});

test('counts watches automatically, lists them on request, and filters them', async () => {
  const made = cluster();
  expect(await lastWatches(made, '')).toMatchObject({ counts: { watches: 6 }, reading: null });
  const watchWords = () => fake.words.filter((word) => word.startsWith('wch'));
  expect(watchWords()).toEqual(['wchs']);
  await readWatches(made, '');
  const { reading } = await lastWatches(made, 'ORDERS');
  expect(reading).toMatchObject({ pathsMatching: 2, paths: 6 });
  const path = '/locks/orders/2d6960981ab44451849c25b57df5b4f0__lock__0000000000';
  expect(watchersOf(made, path)).toMatchObject({ total: 1, watchers: [{ id: '0x100000e95a40001' }] });
  expect(watchWords()).toEqual(['wchs', 'wchp']);
});

test('shows paths relative to the chroot, and only counts those outside it', async () => {
  const made = cluster('/locks/orders');
  await readSessions(made);
  await readWatches(made, '');
  expect(readSession(made, holder).ephemerals).toEqual({
    total: 5,
    isComplete: true,
    outside: 4,
    paths: ['/2d6960981ab44451849c25b57df5b4f0__lock__0000000000'],
  });
  expect((await lastWatches(made, '')).reading).toMatchObject({ outside: 4, pathsMatching: 2 });
  expect(watchersOf(made, '/2d6960981ab44451849c25b57df5b4f0__lock__0000000000').total).toBe(1);
});

test('reports an unreachable member in the result instead of throwing', async () => {
  const made = cluster();
  await fake.stop();
  const { sources, total } = (await readSessions(made)).reading!;
  expect(total).toBe(0);
  expect(sources.map(({ fault }) => fault)).toEqual([
    `127.0.0.1:${fake.member.port} refuses connections.`,
    `127.0.0.1:${fake.member.port} refuses connections.`,
  ]);
});

test('uses a short timeout for a hung member that is known to be down', async () => {
  refused = ['mntr', 'srvr'];
  const hung = await startFakeMember(() => null);
  const made = settings(`h${(serial += 1)}`, [hung.member.port, fake.member.port]);
  host = startServices([made]);
  try {
    await clusterProber(made).refresh(0);
    const { sources, total } = (await readSessions(made)).reading!;
    expect(total).toBe(4);
    const name = memberName(hung.member);
    const reported = sources.find((source) => source.member === name && source.asked === 'cons')!;
    expect(reported.fault).toContain(`${name} accepted the connection but did not answer within 2000 ms`);
  } finally {
    await hung.stop();
  }
});

test('caches a shared reading for its lifetime, and retries a failed one', async () => {
  let reads = 0;
  let fails = true;
  const shared = new SharedReading(() => {
    reads += 1;
    return fails ? Promise.reject(new Error('no')) : Promise.resolve(reads);
  }, 10_000);
  await expect(shared.fresh(0)).rejects.toThrow('no');
  expect(shared.current()).toBe(null);
  fails = false;
  expect(await shared.fresh(1)).toBe(2);
  expect(await shared.fresh(10_000)).toBe(2);
  expect(await shared.fresh(10_001)).toBe(3);
});

test('discards a shared reading after the clock is set back', async () => {
  let reads = 0;
  const shared = new SharedReading(() => Promise.resolve((reads += 1)), 10_000);
  const hourMs = 3_600_000;
  expect([await shared.fresh(hourMs), await shared.fresh(hourMs + 9_999)]).toEqual([1, 1]);
  expect([await shared.fresh(0), await shared.fresh(1)]).toEqual([2, 2]);
});
