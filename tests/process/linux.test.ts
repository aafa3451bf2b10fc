import { once } from 'node:events';
import fs from 'node:fs';
import { connect, createServer, type LookupFunction } from 'node:net';
import path from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { Audit, type AuditEntry } from '@/lib/access/accounts/audit';
import { accountMigrations } from '@/lib/access/accounts/database';
import type { DialFault } from '@/lib/client/dial-fault';
import { dialerOver } from '@/lib/client/dialer';
import { directly } from '@/lib/client/transports';
import { lockDataFolder } from '@/lib/launch/data-folder';
import { syslogTo } from '@/lib/services/core/audit/syslog';
import { openDatabase } from '@/lib/store/sqlite/open';
import { isAsOldAs } from '@/server/runtime/process-age';
import { RotatingFile } from '@/server/runtime/rotating-file';
import { lockFolder } from '@/server/storage/lock';
import { LogWriter } from '@/server/storage/log-writer';
import { temporaryFolder } from '../server/storage/folders';
import { appendTxn } from '../server/storage/memory-state';
import { startChild } from '../support/child';
import { freePort, freePorts } from '../support/ports';
import { transportWith } from '../support/transport';
import { until } from '../support/wait';

/** Unit tests that need more than Node: /proc, /dev/full, loopback addresses other than 127.0.0.1, `ps` or Python. */

afterEach(() => vi.restoreAllMocks());

test('rejects a data folder below /proc with a one-line error', () => {
  expect(() => lockDataFolder('/proc/nowhere')).toThrow(
    'The data folder /proc/nowhere cannot be used (ENOENT).',
  );
});

test('without /proc, respects the lock of a running server but not that of a reused pid', () => {
  const { readFileSync } = fs;
  vi.spyOn(fs, 'readlinkSync').mockImplementation(() => {
    throw new Error('ENOENT');
  });
  vi.spyOn(fs, 'readFileSync').mockImplementation(((file: string, options: 'utf8') => {
    if (file.startsWith('/proc/')) throw new Error('ENOENT');
    return readFileSync(file, options);
  }) as typeof readFileSync);
  const folder = temporaryFolder();
  lockFolder(folder, () => {});
  expect(() => lockFolder(folder, () => {})).toThrow(`(process ${process.pid})`);
  // As on macOS, only the age of the process identifies it.
  const file = path.join(folder, 'zoodeck.lock');
  fs.writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), isAnnounced: false }));
  expect(() => lockFolder(folder, () => {})).toThrow(`(process ${process.pid})`);
  // Written before this process began, as after a power loss.
  fs.utimesSync(file, 1, 1);
  lockFolder(folder, () => {}).release();
  expect(fs.readdirSync(folder)).toEqual([]);
});

test('gets the age of this process from the real ps', () => {
  const file = path.join(temporaryFolder(), 'server.pid');
  fs.writeFileSync(file, '');
  expect(isAsOldAs(process.pid, file)).toBe(true);
  fs.utimesSync(file, 1, 1);
  expect(isAsOldAs(process.pid, file)).toBe(false);
  fs.rmSync(file);
  expect(isAsOldAs(process.pid, file)).toBe(false);
});

test('a rotating file reports a full disk, and can still be closed', async () => {
  const events: string[] = [];
  const log = RotatingFile.open({
    path: '/dev/full',
    fileBytesMax: 100,
    backups: 2,
    waitingBytesMax: 10_000,
    retryMs: 60_000,
    lostLine: (lines) => `lost ${lines}\n`,
    onFailure: () => void events.push('failure'),
    onRecovery: () => void events.push('recovery'),
  });
  log.write('nowhere\n');
  await until('it fails', () => events.length > 0 || undefined);
  await log.close();
  expect(events).toEqual(['failure']);
});

/** Whether this process has the file open with O_DSYNC, according to the kernel. */
function hasDurableDescriptor(file: string): boolean {
  return fs.readdirSync('/proc/self/fd').some((fd) => {
    try {
      if (fs.readlinkSync(`/proc/self/fd/${fd}`) !== file) return false;
      const flags = /^flags:\s*(\d+)$/m.exec(fs.readFileSync(`/proc/self/fdinfo/${fd}`, 'utf8'))?.[1];
      return (parseInt(flags ?? '0', 8) & fs.constants.O_DSYNC) !== 0;
    } catch {
      return false;
    }
  });
}

test.each([true, false])('forceSync=%s decides whether the log is opened with O_DSYNC', async (forceSync) => {
  const logDir = temporaryFolder();
  const log = new LogWriter({
    logDir,
    forceSync,
    preAllocBytes: 64 << 10,
    fileBytesMax: -1,
    onCommit: () => {},
  });
  appendTxn(log, 1n);
  await new Promise<void>((resolve, reject) => Object.assign(log, { onSynced: resolve, onFailure: reject }));
  expect(hasDurableDescriptor(path.join(logDir, 'log.1'))).toBe(forceSync);
  await log.close();
});

test('with quorumListenOnAllIPs, the port also accepts connections on other local addresses', async () => {
  const [port] = await freePorts(1);
  const heard: number[] = [];
  const everywhere = transportWith({}, [], null, { listensOnAllIps: true });
  const listening = everywhere.listen(
    [{ host: '127.0.0.1', port: port! }],
    (socket) => {
      heard.push(socket.localPort!);
      socket.destroy();
    },
    (error) => {
      throw error;
    },
  );
  try {
    await once(connect(port!, '127.0.0.7').resume(), 'close');
    expect(heard).toEqual([port]);
  } finally {
    listening.close();
  }
});

test('reports the last working address when a host name resolves to a new one', async () => {
  const port = await freePort();
  const server = createServer((socket) => socket.resume().end('here I am')).listen(port, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  let leadsTo = '127.0.0.1';
  const moving: LookupFunction = (_name, _options, callback) =>
    callback(null, [{ address: leadsTo, family: 4 }]);
  const dialer = dialerOver(directly(moving), { tls: null });
  const greeting = async () =>
    (await (await dialer.connect({ host: 'zk1.shop', port }, { withinMs: 2_000 })).toArray()).join('');
  expect(await greeting()).toBe('here I am');
  leadsTo = '127.0.0.99';
  const fault = (await greeting().catch((error) => error)) as DialFault;
  expect(fault).toMatchObject({ code: 'ECONNREFUSED', address: leadsTo });
  expect(fault.moved).toEqual({ from: '127.0.0.1', to: leadsTo, since: expect.any(Number) });
  const later = (await greeting().catch((error) => error)) as DialFault;
  expect(later.moved).toEqual(fault.moved);
  leadsTo = '127.0.0.1';
  expect(await greeting()).toBe('here I am');
});

test('the audit log is sent to the syslog socket of this machine', async () => {
  const file = `${temporaryFolder()}/log`;
  const script = `import socket,sys
s=socket.socket(socket.AF_UNIX,socket.SOCK_DGRAM); s.bind(sys.argv[1]); print('ready',flush=True)
for _ in range(2): print(s.recv(65536).decode(),flush=True)`;
  const reader = startChild('/usr/bin/python3', ['-c', script, file]);
  onTestFinished(async () => void (await reader.kill()));
  await until('the socket', () => reader.output().includes('ready') || undefined);
  const audit = new Audit(openDatabase(':memory:', accountMigrations), { ageMs: 1e13, lines: 1e6 });
  const entry: AuditEntry = {
    at: Date.UTC(2026, 0, 31, 8),
    who: 'user:ann',
    from: '10.0.0.1',
    act: 'set',
    cluster: 'one',
    path: '/应用',
    reason: null,
    result: 'done',
    details: null,
  };
  const send = syslogTo({ way: 'socket', file });
  await send(audit.note(entry));
  await send(audit.note({ ...entry, act: 'second', reason: 'x'.repeat(3_000) }));
  await until('both lines', () => /"act":"second".*"id":"[^"]+"\}/.test(reader.output()) || undefined);
  expect(reader.output()).toMatch(/<109>.* zoodeck: \{"at":/);
});
