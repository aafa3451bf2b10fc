import { createSocket } from 'node:dgram';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { Audit, type AuditEntry } from '@/lib/access/accounts/audit';
import { accountMigrations } from '@/lib/access/accounts/database';
import { audit as auditSchema } from '@/lib/config/audit-schema';
import { Forwarder } from '@/lib/services/core/audit/forward';
import { syslogTo } from '@/lib/services/core/audit/syslog';
import { openDatabase } from '@/lib/store/sqlite/open';
import { until } from '../../../../support/wait';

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
const newAudit = () => new Audit(openDatabase(':memory:', accountMigrations), { ageMs: 1e13, lines: 1e6 });

function log() {
  const events: string[] = [];
  const note = (fields: object) => void events.push((fields as { event: string }).event);
  return { events, info: note, warn: note, error: note };
}

/** Starts a TCP syslog server that collects everything it receives. */
async function startSyslog(
  port = 0,
): Promise<{ server: Server; port: number; text: () => string; cut: () => void }> {
  let text = '';
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on('data', (part) => (text += part.toString()));
    socket.on('error', () => undefined);
  });
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  const cut = () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  onTestFinished(cut);
  return { server, port: (server.address() as AddressInfo).port, text: () => text, cut };
}

test('parses stdout and syslog targets, and rejects invalid ones', () => {
  const targets = (to: unknown) => auditSchema.parse({ to }).targets;
  expect(
    targets(['stdout', { syslog: 'udp://logs' }, { syslog: 'tls://[::1]:80' }, { syslog: '/dev/log' }]),
  ).toEqual([
    { kind: 'stdout' },
    { kind: 'syslog', name: 'udp://logs', to: { way: 'udp', host: 'logs', port: 514 } },
    { kind: 'syslog', name: 'tls://[::1]:80', to: { way: 'tls', host: '::1', port: 80 } },
    { kind: 'syslog', name: '/dev/log', to: { way: 'socket', file: '/dev/log' } },
  ]);
  for (const to of [
    'stderr',
    { syslog: 'http://logs' },
    { syslog: 'udp://a:b@logs' },
    { syslog: 'tcp://x:99999' },
  ])
    expect(auditSchema.safeParse({ to: [to] }).success, JSON.stringify(to)).toBe(false);
});

test('sends missed entries after a syslog outage, and logs the outage once', async () => {
  const audit = newAudit();
  audit.note({ ...entry, act: 'before' });
  const first = await startSyslog();
  const reported = log();
  const to = { way: 'tcp', host: '127.0.0.1', port: first.port } as const;
  const forwarder = new Forwarder(audit, 'tcp', syslogTo(to), reported);
  audit.note(entry);
  await forwarder.run();
  await until('the first line', () => first.text().includes('"path":"/应用"') || undefined);
  expect(first.text()).toMatch(/^\d+ <109>1 2026-01-31T08:00:00\.000Z \S+ zoodeck \d+ set - \{"at":/);
  expect(first.text()).not.toContain('"before"');
  first.cut();
  await until('the end of the connection', async () => {
    audit.note({ ...entry, act: 'missed', result: 'refused' });
    await forwarder.run();
    return reported.events.length > 0 || undefined;
  });
  await forwarder.run();
  expect(reported.events).toEqual(['auditTargetDown']);
  const second = await startSyslog(first.port);
  // A new forwarder, as in another process, resumes where this one stopped.
  await new Forwarder(audit, 'tcp', syslogTo(to), reported).run();
  await until('the missed line', () => second.text().includes('"act":"missed"') || undefined);
  expect(second.text()).toMatch(/^\d+ <108>1 /);
  expect(second.text()).not.toContain('"act":"set"');
});

test('sends entries over UDP', async () => {
  const socket = createSocket('udp4');
  onTestFinished(() => void socket.close());
  await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve));
  const got = new Promise<string>((resolve) => socket.once('message', (bytes) => resolve(bytes.toString())));
  const audit = newAudit();
  await syslogTo({ way: 'udp', host: '127.0.0.1', port: socket.address().port })(audit.note(entry));
  expect(await got).toContain('"who":"user:ann"');
});
