import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { analyseLog } from '@/lib/services/ensemble/logs/analyse';

/**
 * tests/interop/member-logs.test.ts checks the messages against Apache's servers. This file varies the log formats
 * around them.
 */

interface Written {
  readonly level: string;
  readonly message: string;
  readonly thrown?: readonly string[];
}

const faults: Record<string, Written> = {
  diskFull: {
    level: 'ERROR',
    message: 'Severe unrecoverable error, from thread : SyncThread:1',
    thrown: ['java.io.IOException: No space left on device'],
  },
  notInServerLines: {
    level: 'ERROR',
    message: 'Unexpected exception, exiting abnormally',
    thrown: [
      'java.lang.RuntimeException: Unable to run',
      'Caused by: java.lang.RuntimeException: My id 4 not in the peer list',
    ],
  },
  peerRefuses: {
    level: 'WARN',
    message: 'Cannot open channel to 2 at election address zk2/10.0.0.2:3888',
    thrown: ['java.net.ConnectException: Connection refused (Connection refused)'],
  },
  peerUnreachable: {
    level: 'WARN',
    message: 'Cannot open channel to 3 at election address zk3/10.0.0.3:3888',
    thrown: ['java.net.SocketTimeoutException: connect timed out'],
  },
  connectionLimit: { level: 'WARN', message: 'Too many connections from /10.0.0.9 - max is 60' },
};

/** Clients can put any text in a path, and port scanners cause exceptions. Neither may count as proof of a cause. */
const noise: Written[] = [
  { level: 'INFO', message: 'Snapshotting: 0x100000001 to /data/version-2/snapshot.100000001' },
  {
    level: 'INFO',
    message: 'Got user-level KeeperException Error Path:/a java.io.IOException: No space left on device',
  },
  { level: 'INFO', message: 'Error Path:/x ERROR [main] - Too many connections from /1.1.1.1 - max is 1' },
  {
    level: 'WARN',
    message: 'Exception reading or writing challenge',
    thrown: ['java.io.IOException: Unreasonable length = 1195725856'],
  },
];

const thread = 'QuorumPeer[myid=1](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled)';
const wall = (iso: string) => iso.slice(0, 23).replace('T', ' ').replace('.', ',');
const layouts: ((iso: string, level: string, message: string) => string)[] = [
  (iso, level, message) =>
    `${wall(iso)} [myid:1] - ${level.padEnd(5)} [${thread}:o.a.z.s.q.Follower@131] - ${message}`,
  (iso, level, message) => `${wall(iso)} - ${level.padEnd(5)} [main:QuorumPeer@12] - ${message}`,
  (iso, level, message) => `[${wall(iso)}] ${level} ${message} (org.apache.zookeeper.server.ZooKeeperServer)`,
  (iso, level, message) => `${wall(iso)} ${level} org.apache.zookeeper.server.quorum.Learner: ${message}`,
  (iso, level, message) =>
    `${iso.slice(0, 23)}+0000 [${thread}] ${level.padEnd(5)} org.apache.zookeeper.Login - ${message}`,
];
const wrappers: ((iso: string, line: string) => string)[] = [
  (_, line) => line,
  (_, line) => `\u001b[31m${line}\u001b[0m`,
  (_, line) => `zookeeper-1  | ${line}`,
  (_, line) => `Dec 26 17:00:00 zk1 zkServer.sh[812]: ${line}`,
  (iso, line) => `${iso.slice(0, 19)}+0000 zk1 java[812]: ${line}`,
  (iso, line) => `${iso.slice(0, 23)}000000Z ${line}`,
  (iso, line) => `${iso.slice(0, 23)}000000Z stdout F ${line}`,
  (iso, line) => JSON.stringify({ log: `${line}\n`, stream: 'stdout', time: iso }),
];

const start = Date.UTC(2026, 6, 1, 12);
function logOf(all: readonly Written[], layout = layouts[0]!, wrap = wrappers[0]!, end = '\n'): string {
  const lines = all.flatMap(({ level, message, thrown = [] }, index) => {
    const iso = new Date(start + 1000 * index).toISOString();
    const stack = thrown.flatMap((line) => [line, '\tat org.apache.zookeeper.Some.run(Some.java:1)']);
    return [layout(iso, level, message), ...stack].map((line) => wrap(iso, line));
  });
  return lines.join(end) + end;
}

test('each message is counted and dated in every layout, and other lines are not', async () => {
  const written = fc.array(fc.constantFrom(...Object.values(faults), ...noise), { maxLength: 12 });
  const property = fc.property(
    written,
    fc.constantFrom(...layouts),
    fc.constantFrom(...wrappers),
    fc.constantFrom('\n', '\r\n'),
    (all, layout, wrap, end) => {
      const { messages } = analyseLog(logOf(all, layout, wrap, end), start + 60_000, { timeZone: 'UTC' });
      const expected = Object.entries(faults)
        .filter(([, one]) => all.includes(one))
        .map(([kind, one]) => [
          kind,
          [all.filter((other) => other === one).length, start + 1000 * all.lastIndexOf(one)],
        ]);
      expect(Object.fromEntries(messages.map(({ kind, count, lastAt }) => [kind, [count, lastAt]]))).toEqual(
        Object.fromEntries(expected),
      );
    },
  );
  await fc.assert(property, { seed: 47, numRuns: 600 });
});

test('parses JSON log lines', () => {
  const record = {
    '@timestamp': '2026-07-01T12:00:00.000Z',
    level: 'ERROR',
    message: 'Fatal',
    stack_trace: faults.diskFull!.thrown![0],
  };
  expect(analyseLog(JSON.stringify(record), start).clues).toMatchObject([
    { cause: 'diskFull', proves: true, at: start },
  ]);
});

test('a line proves a cause only if its time is known', () => {
  const text = logOf([faults.diskFull!]);
  const written = start - 5.5 * 3_600_000;
  expect(analyseLog(text, start)).toMatchObject({ assumesZone: true, clues: [{ proves: false }] });
  for (const hints of [{ timeZone: 'Asia/Kolkata' }, { modifiedAt: written + 900 }])
    expect(analyseLog(text, start, hints)).toMatchObject({
      assumesZone: false,
      clues: [{ proves: true, at: written }],
    });
  expect(analyseLog(text, start, { modifiedAt: start + 400_000 }).assumesZone).toBe(true);
  expect(analyseLog(faults.diskFull!.thrown![0]!, start).clues).toMatchObject([
    { cause: 'diskFull', proves: false },
  ]);
});

test('a log without timestamps has no times, and the server ID is read from myid', () => {
  const bare = analyseLog('java.lang.OutOfMemoryError: Java heap space', start);
  expect(bare).toMatchObject({
    serverId: null,
    messages: [{ kind: 'outOfMemory', lastAt: null }],
    clues: [{ at: start }],
  });
  expect(analyseLog(logOf([faults.diskFull!]), start).serverId).toBe('1');
});

test('marks a failure from before the member joined a quorum as past', () => {
  const joined = { level: 'INFO', message: 'Peer state changed: following - broadcast' };
  const { messages, clues } = analyseLog(logOf([faults.diskFull!, faults.connectionLimit!, joined]), start);
  expect(messages).toMatchObject([
    { kind: 'connectionLimit', isPast: false },
    { kind: 'diskFull', isPast: true },
  ]);
  expect(clues).toMatchObject([
    { cause: 'connectionLimit', isPast: false },
    { cause: 'diskFull', isPast: true, proves: false },
  ]);
});

test('any text is analysed without an error', async () => {
  const part = fc.constantFrom(
    '{',
    '{"log":',
    '"',
    '}',
    'null',
    '\n',
    'ERROR ',
    '[',
    '] - ',
    '2026-13-45 99:00:00',
    'a.',
    '\0',
    'Error',
  );
  const property = fc.property(fc.array(fc.oneof(part, fc.string()), { maxLength: 60 }), (parts) => {
    for (const { lines } of analyseLog(parts.join(''), start).messages)
      expect(lines.length).toBeGreaterThan(0);
  });
  await fc.assert(property, { seed: 47, numRuns: 500 });
});

test('counts the events that Zoodeck’s server left out, and finds its id and its invalid setting', () => {
  const at = (seconds: number): string => new Date(start + seconds * 1000).toISOString();
  const refused =
    'WARN Too many connections from /10.0.0.7 - max is 60. A connection was refused: too many are open.';
  const lines = [
    `${at(0)} INFO server.2 LOOKING -> FOLLOWING electionEpoch=1`,
    `${at(1)} ${refused} address=10.0.0.7`,
    `${at(11)} ${refused} (19 more like it since the last line.) address=10.0.0.7`,
  ];
  expect(analyseLog(lines.join('\n'), start + 12_000)).toMatchObject({
    serverId: '2',
    messages: [{ count: 21 }],
    clues: [{ series: { since: start + 1000, count: 21 } }],
  });
  const invalid = `${at(0)} ERROR Invalid config, exiting abnormally. zoo.cfg cannot be used:\n  tickTime=abc: must be a number.`;
  expect(analyseLog(invalid, start).messages[0]!.lines).toEqual([
    expect.stringContaining('used: tickTime=abc'),
  ]);
});
