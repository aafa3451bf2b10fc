import net from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { defaultNaming } from '@/lib/sasl/kerberos/service-names';
import { KerberosClient } from '@/lib/sasl/kerberos-client';
import { SocketNetwork } from '@/server/peer/socket-network';
import type { Address } from '@/server/transport/transport';
import { freePort } from '../../support/ports';
import { startRelay } from '../../support/relay';
import { transportWith } from '../../support/transport';

const local = (port: number): Address => ({ host: '127.0.0.1', port });

test('without a Kerberos ticket, no connection is opened', async () => {
  const secret = { kind: 'keytab', path: '/nonexistent/keytab' } as const;
  const sasl = new KerberosClient({ principal: null, secret, krb5Conf: '/dev/null' }, defaultNaming);
  const opened: Address[] = [];
  const open = (address: Address): net.Socket => (opened.push(address), new net.Socket());
  const lines: string[] = [];
  const transport = transportWith({}, lines, null, { sasl, open });
  const reason = await new Promise((resolve) => transport.connect([local(1)], 5_000, resolve, resolve));
  expect(reason).toMatch(/^Kerberos: .*\/nonexistent\/keytab/);
  expect(lines).toEqual([expect.stringContaining('/nonexistent/keytab')]);
  expect(opened).toEqual([]);
});

test('an address that Node rejects fails the attempt instead of throwing', async () => {
  const transport = transportWith({});
  const reason = await new Promise((resolve) => transport.connect([local(70_000)], 60_000, resolve, resolve));
  expect(reason).toMatch(/70000/);
});

test('a connection that is reset before it has an error listener closes without throwing', async () => {
  const relay = await startRelay(0, (socket) => socket.once('data', () => socket.resetAndDestroy()));
  onTestFinished(() => relay.stop());
  const hadError = await new Promise((resolve) => {
    const connected = (socket: net.Socket): void => void socket.once('close', resolve).resume().write('x');
    transportWith({}).connect([local(relay.port)], 60_000, connected, resolve);
  });
  expect(hadError).toBe(true);
});

test('tries the next address if a forwarder closes during authentication', async () => {
  const forwarder = await startRelay(await freePort(), (socket, open) => socket.pipe(open()));
  let reached: (name: string) => void;
  const next = await startRelay(0, (socket) => (socket.destroy(), reached('the next address')));
  const network = new SocketNetwork({
    transport: transportWith({}, [], null, {
      sasl: { username: 'bob', password: 'secret' },
      waitMaxMs: 60_000,
    }),
    helloTimeoutMs: 60_000,
    retryDelayMs: 1,
    handle: (event) => event(0),
    warn: () => {},
    failed: expect.unreachable as never,
  });
  onTestFinished(async () => void (await Promise.all([forwarder.stop(), next.stop()])));
  const outcome = new Promise<string>((resolve) => (reached = resolve));
  const addresses = [local(forwarder.port), local(next.port)];
  const dialling = network.dial(addresses, 60_000, expect.unreachable as never, (reason) => reached(reason));
  expect(await outcome.finally(() => dialling.cancel())).toBe('the next address');
});
