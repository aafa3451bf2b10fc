import { appendFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { AuditLogs, auditedClient } from '@/lib/services/history/recorder/audit-logs';
import { readerState } from '@/lib/services/history/recorder/readers';
import {
  clientOf,
  noteClients,
  sessionsOf,
  withoutPort,
} from '@/lib/services/history/recorder/session-clients';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { until } from '../../../../support/wait';

let host: ServicesHost;
beforeEach(() => void (host = startServices([cluster('main', [1])])));
afterEach(() => host.stop());

/** As Apache's Slf4jAuditLogger writes it. */
const auditLine = (session: string, user: string, ip: string): string =>
  `2026-01-02 03:04:05,678 INFO audit.Slf4jAuditLogger: session=${session}\tuser=${user}\tip=${ip}\toperation=create\tznode=/a\tresult=success\n`;

describe('session clients', () => {
  test('are found by session and by address, with or without a port', () => {
    noteClients('main', [{ session: '0x1a', address: '10.0.0.7', user: null }]);
    noteClients('main', [{ session: '0x1a', address: null, user: 'bob' }]);
    noteClients('main', [{ session: '0x1b', address: '::1', user: null }]);
    expect(clientOf('main', '0x1a')).toEqual({ address: '10.0.0.7', user: 'bob' });
    expect(clientOf('other', '0x1a')).toBeNull();
    expect(sessionsOf('main', '10.0.0.7:4711')).toEqual(['0x1a']);
    expect(['::1', '[::1]:4711', '[::1]'].map(withoutPort)).toEqual(['::1', '::1', '::1']);
    expect(sessionsOf('main', '[::1]:4711')).toEqual(['0x1b']);
  });

  test('parses the session, user and address from an audit log line', () => {
    expect(auditedClient(auditLine('0x100', 'bob,10.0.0.7', '10.0.0.7'))).toEqual({
      session: '0x100',
      user: 'bob,10.0.0.7',
      address: '10.0.0.7',
    });
    expect(auditedClient('user=zookeeper\toperation=serverStart\tresult=success')).toBeNull();
  });

  test('follows audit logs, including new files and truncated ones', async () => {
    const file = path.join(host.dataDir, 'audit-1.log');
    await writeFile(file, auditLine('0x1', 'ann', '10.0.0.1'));
    const history = { ...defaultHistorySettings, auditLogs: [path.join(host.dataDir, 'audit-*.log')] };
    const logs = new AuditLogs(cluster('main', [1], { history }), 20);
    const userOf = (session: string) =>
      until(`the user of ${session}`, () => clientOf('main', session)?.user ?? undefined);
    expect(await userOf('0x1')).toBe('ann');
    await appendFile(file, auditLine('0x2', 'bob', '10.0.0.2').slice(0, 80));
    await appendFile(file, auditLine('0x2', 'bob', '10.0.0.2').slice(80));
    expect(await userOf('0x2')).toBe('bob');
    await writeFile(file, auditLine('0x3', 'cat', '10.0.0.3'));
    expect(await userOf('0x3')).toBe('cat');
    await writeFile(path.join(host.dataDir, 'audit-2.log'), auditLine('0x4', 'dan', '10.0.0.4'));
    expect(await userOf('0x4')).toBe('dan');
    logs.stop();
  });
});

test('classifies a reader by its watches before and after a change', () => {
  const before = { sessions: new Set([1n, 2n, 3n]), isComplete: true };
  const after = { sessions: new Set([1n, 4n]), isComplete: true };
  const stateOf = (session: bigint, isGone = false) => readerState(before, after, session, isGone);
  expect([stateOf(1n), stateOf(2n), stateOf(3n, true), stateOf(4n)]).toEqual([
    'again',
    'notified',
    'gone',
    'since',
  ]);
});
