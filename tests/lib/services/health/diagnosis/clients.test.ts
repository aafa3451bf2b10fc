import { describe, expect, test } from 'vitest';
import type { ConnectionFacts } from '@/lib/services/core/command-output/connections';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import type { ClientsSnapshot } from '@/lib/services/health/diagnosis/analysis/client-hosts';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { ClientFacts } from '@/lib/services/health/diagnosis/facts/client-facts';
import { largeBelow, type NamespaceSnapshot } from '@/lib/services/health/diagnosis/origins/heavy-reads';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { factsWith } from '../../../../support/facts';

const now = 600_000;
const everyMs = 5_000;

/** Creates a reading every five seconds, with metrics that rise by `each` per reading. */
function trail(name: string, each: Partial<Record<keyof ProbeReading, number>>, from = 0): MemberTrail {
  const readings = Array.from({ length: 25 }, (_, index): ProbeReading => {
    const risen = Object.entries(each).map(([key, value]) => [key, Math.max(0, index - from) * value]);
    return {
      ...nothingMeasured,
      at: now - (24 - index) * everyMs,
      up: true,
      role: 'follower',
      source: 'mntr',
      probeMs: 2,
      fault: null,
      blindSpots: [],
      connections: 40,
      ...Object.fromEntries(risen),
    };
  });
  return { name, readings };
}

/** `received` is keyed by address, and the port is used as the session ID. */
function look(
  at: number,
  received: Readonly<Record<string, number>>,
  ids?: readonly bigint[],
): ClientsSnapshot {
  const sessions = Object.entries(received).map(([address, count], index) => {
    const connection = { address, received: count } as ConnectionFacts;
    return [ids?.[index] ?? BigInt(address.split(':')[1]!), { connection, member: 'zk1' }] as const;
  });
  return { at, sessions: new Map(sessions) };
}

const nobody: ClientFacts = {
  snapshots: [],
  namespaces: [],
  large: new Map(),
  ownSession: null,
  endings: [],
  largest: null,
};
const said = (trails: readonly MemberTrail[], clients: Partial<ClientFacts> = {}) =>
  diagnose(factsWith({ now, trails, clients: { ...nobody, ...clients } })).map(
    (problem) => `${problem.tone}: ${sentenceOf(problem)}`,
  );

describe('heavy reads', () => {
  const sends = trail('zk1', { answerBytes: 150_000_000 });
  const namespaces = (count: number, bytes: number): NamespaceSnapshot[] =>
    [0, 1].map((times) => ({
      at: now - (1 - times) * 5_000,
      member: 'zk1',
      reads: new Map([['reports', { count: times * count, bytes: times * bytes, most: 0 }]]),
    }));
  const value = { path: '/reports/all', what: 'value', bytes: 1_000_000 } as const;
  const snapshots = [
    look(now - 10_000, { '10.0.0.1:1': 0, '10.0.0.1:2': 0, '10.0.0.2:3': 0 }),
    look(now, { '10.0.0.1:1': 150, '10.0.0.1:2': 150, '10.0.0.2:3': 20 }),
  ];
  const large = (...znodes: { path: string; what: 'value' | 'children'; bytes: number }[]) =>
    new Map([['reports', { top: '/reports', znodes, isWhole: true }]]);

  test('name the znode, and the host behind several connections', () => {
    const known = { snapshots, namespaces: namespaces(150, 150_001_800), large: large(value) };
    expect(said([sends], known)).toEqual([
      'note: /reports/all is 977 KiB, and 10.0.0.1 reads it 30 times a second (28.6 MiB/s)',
    ]);
    const slow = trail('zk1', { answerBytes: 150_000_000, readCount: 100, readSumMs: 40_000 });
    expect(said([slow], known)).toEqual([
      'warn: Reads are slow: 400 ms on zk1',
      expect.stringMatching(/^note: \/reports\/all is/),
    ]);
  });

  test('do not include the console’s own scans', () => {
    const known = { snapshots, namespaces: namespaces(150, 150_001_800), large: large(value) };
    expect(said([trail('zk1', { answerBytes: 150_000_000, scannedBytes: 149_000_000 })], known)).toEqual([]);
  });

  test('name only the subtree if two values are equally large, and ignore many small responses', () => {
    const twins = large(value, { ...value, path: '/reports/old' });
    expect(said([sends], { snapshots, namespaces: namespaces(150, 150_001_800), large: twins })).toEqual([
      'note: Large responses: 10.0.0.1 reads 28.6 MiB/s below /reports',
    ]);
    expect(
      said([sends], {
        snapshots,
        namespaces: namespaces(300_000, 150_000_000),
        large: large(value),
      }),
    ).toEqual([]);
  });

  test('name a large child list, and the console if it is the reader', () => {
    const list = large({ path: '/reports', what: 'children', bytes: 390_000 });
    const known = { snapshots, namespaces: namespaces(150, 58_501_200), large: list };
    expect(said([sends], { ...known, ownSession: 1n })[0]).toMatch(
      /^note: The child list of \/reports is 381 KiB, and clients read it 30 times a second/,
    );
    const alone = [look(now - 10_000, { '10.0.0.9:9': 0 }), look(now, { '10.0.0.9:9': 300 })];
    expect(said([sends], { ...known, snapshots: alone, ownSession: 9n })[0]).toContain(
      'and this console reads it 30 times',
    );
  });
});

test('finds large values and child lists below a znode with a limited number of Stats', async () => {
  const names = Array.from({ length: 30_000 }, (_, index) => `row-${String(index).padStart(10, '0')}`);
  const tree = new Map([
    ['/a', ['rows', 'big']],
    ['/a/rows', names],
  ]);
  let stats = 0;
  const look = {
    stats: async (paths: readonly string[]) => {
      stats += paths.length;
      return paths.map((path) => ({
        ctime: 0,
        mtime: 0,
        dataLength: path === '/a/big' ? 900_000 : 5,
        numChildren: tree.get(path)?.length ?? 0,
      }));
    },
    children: async (path: string) => tree.get(path) ?? [],
  };
  expect(await largeBelow(look, '/a')).toEqual({
    top: '/a',
    znodes: [
      { path: '/a/big', what: 'value', bytes: 900_000 },
      { path: '/a/rows', what: 'children', bytes: 420_000 },
    ],
    isWhole: false,
  });
  expect(stats).toBeLessThan(600);
});

describe('session churn', () => {
  const loop = trail('zk1', { connects: 225 });

  test('is attributed to the host whose sessions appear in only one reading', () => {
    const snapshots = [
      look(now - 20_000, { '10.0.0.1:1': 900, '10.0.0.2:2': 1 }),
      look(now - 10_000, { '10.0.0.1:1': 950, '10.0.0.2:3': 1, '10.0.0.3:4': 1 }),
      look(now, { '10.0.0.1:1': 990, '10.0.0.3:4': 3 }),
    ];
    expect(said([loop], { snapshots })).toEqual([
      'warn: 10.0.0.2 opens and closes 45 sessions a second at zk1',
    ]);
    expect(said([loop])).toEqual(['warn: Clients open and close 45 sessions a second at zk1']);
  });

  test('is not reported for clients that start up or reconnect', () => {
    expect(said([trail('zk1', { connects: 225, connections: 225 })])).toEqual([]);
    expect(said([trail('zk1', { connects: 225, reconnects: 225 }, 22)])).toEqual([]);
  });
});

describe('a flapping connection', () => {
  const returning = trail('zk1', { connects: 5, reconnects: 5 });
  const seen = (count: number) =>
    Array.from({ length: count }, (_, index) =>
      look(now - (count - index) * 10_000, { [`10.0.0.7:${4_000 + index}`]: 1 }, [7n]),
    );

  test('names the host if one session was seen on several connections to one member', () => {
    expect(said([returning], { snapshots: seen(3) })).toEqual([
      'warn: 10.0.0.7 keeps losing its connection: 60 times in the last minute',
    ]);
    const unnamed = ['note: Clients keep losing their connections: 60 times in the last minute'];
    expect(said([returning], { snapshots: seen(2) })).toEqual(unnamed);
    // During a rolling restart, clients move from one member to the next.
    const moved = seen(3).map(({ at, sessions }, index) => ({
      at,
      sessions: new Map([...sessions].map(([id, facts]) => [id, { ...facts, member: `zk${index}` }])),
    }));
    expect(said([returning], { snapshots: moved })).toEqual(unnamed);
  });

  test('is no longer reported once reconnects stop', () => {
    const { name, readings } = returning;
    const stopped = readings.map((reading, index) =>
      index < 22 ? reading : { ...reading, reconnects: readings[21]!.reconnects },
    );
    expect(said([{ name, readings: stopped }], { snapshots: seen(4) })).toEqual([]);
  });

  test('from failed TLS handshakes is a note, unless it is as rare as a health check', () => {
    expect(said([trail('zk1', { failedHandshakes: 3 })])).toEqual([
      'note: zk1 rejected 36 TLS connections in the last minute',
    ]);
    expect(said([trail('zk1', { failedHandshakes: 1 })])).toEqual([]);
    // Members include failed handshakes in their count of failed logins.
    expect(said([trail('zk1', { failedLogins: 3, failedHandshakes: 1 })])).toEqual([
      'note: zk1 rejected 24 logins in the last minute',
    ]);
  });
});

test('reports thousands of new znodes within minutes as a note, until they are deleted', () => {
  const grown = trail('zk1', { znodes: 5_000 }, 14);
  expect(said([grown])).toEqual(['note: Znodes grew quickly from 0 to 50,000']);
  const last = { ...grown.readings.at(-1)!, at: now, znodes: 10 };
  expect(said([{ name: 'zk1', readings: [...grown.readings, last] }])).toEqual([]);
});
