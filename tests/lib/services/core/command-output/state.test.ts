import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { mntrLinesPattern } from '@/lib/services/core/command-output/monitor-keys';
import { mntrReader, numberOf, parseMntr, parseSrvr } from '@/lib/services/core/command-output/state';
import { replyKind, whitelistLine } from '@/lib/services/core/command-output/refusals';
import { tableOf } from '@/lib/services/core/command-output/tables';
import { monitorKeys } from '@/lib/services/core/probes/readings/reading';

// Responses captured from Apache 3.8.0: one standalone server under light load, and an ensemble of three.
const captured = (name: string) => readFileSync(new URL(`apache-3.8.0/${name}.txt`, import.meta.url), 'utf8');

describe('mntr and srvr', () => {
  test.each(['standalone-mntr', 'follower-mntr'])('the fast path reads the same values from %s', (name) => {
    const fast = mntrReader(monitorKeys)(captured(name));
    const all = parseMntr(captured(name));
    expect(monitorKeys.map((key) => fast.get(key))).toEqual(monitorKeys.map((key) => all.get(key)));
  });

  test('maps the Prometheus provider’s metric names in mntr to the default names', () => {
    const values = parseMntr(
      [
        'zk_server_state\tleader',
        'zk_election_time_count\t3.0',
        'zk_election_time_sum\t900.0',
        'zk_readlatency{quantile="0.99"}\t7.0',
        'zk_fsynctime_count\t4.0',
        'zk_fsynctime_sum\t2000.0',
        'zk_write_per_namespace{key="app",quantile="0.5"}\t1.0',
      ].join('\n'),
    );
    expect(Object.fromEntries(values)).toMatchObject({
      server_state: 'leader',
      cnt_election_time: '3.0',
      avg_election_time: '300',
      p99_readlatency: '7.0',
      avg_fsynctime: '500',
    });
    expect([...values.keys()].filter((key) => key.includes('namespace'))).toEqual([]);
  });

  test('returns every mntr key with its raw value', () => {
    const values = parseMntr(captured('standalone-mntr'));
    expect(values.size).toBeGreaterThan(480);
    expect(values.get('server_state')).toBe('standalone');
    expect(values.get('version')).toBe('3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC');
    expect(Number(values.get('znode_count'))).toBeGreaterThan(200);
    expect(values.has('p99_readlatency')).toBe(true);
  });

  test.each([
    ['in the default format', captured('standalone-mntr')],
    [
      'in the Prometheus format',
      'zk_a_sum\t6.0\nzk_a_count\t3.0\nzk_a{quantile="0.99"}\t5.0\nzk_a_total\t1.0\nzk_version\t3.9.3\r\nzk_b_sum\t1.0\n',
    ],
  ])('parsing only selected mntr lines gives the same values as parsing all, %s', (_, text) => {
    const figures = [
      'version',
      'znode_count',
      'avg_a',
      'p99_a',
      'avg_fsynctime',
      'cnt_fsynctime',
      'p95_readlatency',
    ];
    const all = parseMntr(text);
    const some = parseMntr(text, mntrLinesPattern(figures));
    const of = (values: Map<string, string>) => figures.map((name) => [name, values.get(name)]);
    expect(of(some)).toEqual(of(all));
    expect(of(all).filter(([, value]) => value !== undefined).length).toBeGreaterThanOrEqual(3);
    expect(some.size).toBeLessThan(all.size);
  });

  test('parses a follower’s quorum size and peer state', () => {
    const values = parseMntr(captured('follower-mntr'));
    expect(values.get('quorum_size')).toBe('3');
    expect(values.get('peer_state')).toBe('following - broadcast');
  });

  test('parses the fields of srvr, with the zxid as lower-case hex', () => {
    expect(parseSrvr(captured('leader-srvr'))).toEqual({
      version: '3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC',
      readOnly: false,
      mode: 'leader',
      latencyMs: { min: 0, avg: 0, max: 0 },
      received: 2,
      sent: 1,
      connections: 1,
      outstanding: 0,
      zxid: '0x100000000',
      nodeCount: 5,
      lastProposalBytes: -1,
    });
  });

  test('parses stat like srvr and ignores its client list', () => {
    expect(parseSrvr(captured('standalone-stat'))).toMatchObject({ mode: 'standalone', readOnly: false });
  });

  test('detects the READ-ONLY banner of a read-only member', () => {
    const text =
      'Zookeeper version: 3.8.6-abc, built on x\nREAD-ONLY mode; serving only read-only clients\nMode: read-only\n';
    expect(parseSrvr(text)).toMatchObject({ readOnly: true, mode: 'read-only', latencyMs: null });
  });

  test.each([
    ['0.0', 0],
    ['1.0E-4', 0.0001],
    ['-1', -1],
    ['NaN', null],
    ['', null],
    ['many', null],
    [undefined, null],
  ])('numberOf(%j) is %j', (text, value) => {
    expect(numberOf(text)).toBe(value);
  });

  test('parsing garbage returns no values and does not throw', () => {
    expect(parseMntr('\u0000\t\n\n zk_x\ty').size).toBe(0);
    expect(parseSrvr('Latency min/avg/max: a/b\nZxid: 17\n')).toMatchObject({
      latencyMs: null,
      zxid: null,
      mode: null,
    });
  });
});

describe('rejected commands', () => {
  test('distinguishes a whitelist rejection and a not-serving reply from a normal response', () => {
    expect(replyKind(captured('refused-mntr'))).toBe('refused');
    expect(replyKind(captured('not-serving'))).toBe('notServing');
    expect(replyKind(captured('standalone-srvr'))).toBe('answer');
  });

  test('the suggested whitelist has the console’s words and the requested word once', () => {
    const line = '4lw.commands.whitelist=srvr, mntr, cons, dump, wchs, wchp, conf, envi, hash, ruok';
    expect(whitelistLine()).toBe(line);
    expect(whitelistLine('stat')).toBe(`${line}, stat`);
    expect(whitelistLine('mntr')).toBe(line);
  });
});

describe('tables', () => {
  test('cons has one row per connection, with empty cells if it has no session', () => {
    const table = tableOf('cons', captured('standalone-cons'))!;
    expect(table.columns.slice(0, 6)).toEqual(['address', 'ops', 'queued', 'recved', 'sent', 'sid']);
    expect(table.rows).toHaveLength(3);
    expect(table.rows.map((row) => row[5])).toEqual(['0x100002530e50000', '0x100002530e50001', '']);
    expect(table.rows.every((row) => row.length === table.columns.length)).toBe(true);
  });

  test('stat has one row per client', () => {
    const table = tableOf('stat', captured('standalone-stat'))!;
    expect(table.columns).toEqual(['address', 'ops', 'queued', 'recved', 'sent']);
    expect(table.rows).toHaveLength(3);
  });

  test('dump has separate rows for sessions, ephemerals and connections, each with its session', () => {
    const { rows } = tableOf('dump', captured('standalone-dump'))!;
    expect(rows).toContainEqual(['session', '0x100002530e50001', 'expires at Sun Nov 22 23:11:59 UTC 2026']);
    expect(rows).toContainEqual(['ephemeral', '0x100002530e50001', '/services/db/n1']);
    const connection = '127.0.0.1:47690 (expires at Sun Nov 22 23:11:59 UTC 2026)';
    expect(rows).toContainEqual(['connection', '0x100002530e50001', connection]);
    expect(rows.map((row) => row[0])).toEqual([
      'session',
      'session',
      'ephemeral',
      'connection',
      'connection',
      'connection',
    ]);
  });

  test('dump of a learner has its sessions with their timeouts', () => {
    const text =
      'SessionTracker dump:\nGlobal Sessions(1):\n0x100000000000007\t30000ms\nephemeral nodes dump:\n';
    expect(tableOf('dump', text)!.rows).toEqual([['session', '0x100000000000007', '30000ms']]);
  });

  test('wchc and wchp give the same pairs, even for paths with spaces, commas and equals signs', () => {
    const bySession = tableOf('wchc', captured('standalone-wchc'))!;
    const byPath = tableOf('wchp', captured('standalone-wchp'))!;
    expect(byPath.rows).toContainEqual(['/a path/with, comma=1', '0x100002530e50001']);
    expect(byPath.rows.map(([path, session]) => [session, path]).sort()).toEqual([...bySession.rows].sort());
  });

  test('parses wchs, dirs, hash and conf into names and values', () => {
    expect(tableOf('wchs', captured('standalone-wchs'))!.rows.map((row) => row[0])).toEqual([
      'connections',
      'paths',
      'watches',
    ]);
    expect(tableOf('dirs', captured('standalone-dirs'))!.rows.map((row) => row[0])).toEqual([
      'datadir_size',
      'logdir_size',
    ]);
    expect(tableOf('hash', captured('standalone-hash'))).toEqual({
      columns: ['zxid', 'digest'],
      rows: [['80', '257236183962']],
    });
    expect(tableOf('conf', captured('standalone-conf'))!.rows).toContainEqual(['clientPort', '21999']);
  });

  test('parses an ensemble member’s conf, including the last line without a line break', () => {
    const { rows } = tableOf('conf', captured('follower-conf'))!;
    expect(rows).toContainEqual(['server.3', '127.0.0.1:22113:22123:participant']);
    expect(rows.at(-1)).toEqual(['version', '0']);
  });

  test('commands with a one-word response have no table', () => {
    for (const word of ['ruok', 'isro', 'gtmk', 'crst', 'srst'] as const)
      expect(tableOf(word, 'imok')).toBeNull();
  });
});
