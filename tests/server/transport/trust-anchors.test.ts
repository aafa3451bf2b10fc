import { once } from 'node:events';
import fs from 'node:fs';
import net, { type AddressInfo } from 'node:net';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { secured } from '@/lib/client/tls';
import { PeerTls } from '@/server/transport/peer-tls';
import { app, issuing, issuingJks, issuingPkcs12, keyStores } from '../../support/chain-certificates';
import { removeDir, tempDir } from '../../support/temp';
import { noTls } from '../../support/transport';

/** Every certificate in a trust store is a trust anchor. All server ports and the recorder use PeerTls. */

type Name = keyof typeof keyStores;
const names = Object.keys(keyStores) as Name[];
const everyone = keyStores.app + keyStores.stranger;

async function peer(name: Name, trust: string | Buffer, info: () => void = () => {}) {
  const home = await tempDir('anchors');
  const location = path.join(home, 'trust');
  fs.writeFileSync(location, trust);
  const keyStore = { location: path.join(home, 'key'), password: '', type: 'PEM' } as const;
  fs.writeFileSync(keyStore.location, keyStores[name]);
  const trustStore = { location, password: 'changeit', type: 'PEM' } as const;
  const settings = { ...noTls, keyStore, trustStore, handshakeDetectionTimeoutMs: 60_000 };
  const tls = new PeerTls({ ...settings, clientAuth: 'need', reloadCertFiles: true }, { info, warn() {} });
  const acceptor = tls.acceptor();
  const verdicts: boolean[] = [];
  const server = net.createServer((socket) =>
    acceptor.accept(
      socket.on('error', () => {}),
      (secure) => void (verdicts.push(true), secure.end()),
      () => verdicts.push(false),
    ),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(async () => {
    server.close();
    tls.close();
    await removeDir(home);
  });
  const connect = async (): Promise<net.Socket> => {
    const socket = net.connect((server.address() as AddressInfo).port, '127.0.0.1');
    onTestFinished(() => void socket.destroy());
    await once(socket, 'connect');
    return socket;
  };
  return { tls, connect, verdicts, location };
}

type Peer = Awaited<ReturnType<typeof peer>>;

async function dials(from: Peer, to: Peer): Promise<boolean> {
  const socket = await to.connect();
  return new Promise((resolve) =>
    from.tls.dial(
      socket,
      '127.0.0.1',
      () => resolve(true),
      () => resolve(false),
    ),
  );
}

async function accepts(server: Peer, client: Peer): Promise<boolean> {
  const before = server.verdicts.length;
  await dials(client, server);
  await expect.poll(() => server.verdicts.length, { timeout: 60_000, interval: 5 }).toBe(before + 1);
  return server.verdicts.at(-1)!;
}

test.each([
  ['the issuing CA in PEM', issuing, ['app', 'other']],
  ['the issuing CA in JKS', Buffer.from(issuingJks, 'base64'), ['app', 'other']],
  ['the issuing CA in PKCS12', Buffer.from(issuingPkcs12, 'base64'), ['app', 'other']],
  ['one peer’s certificate', app, ['app']],
])('a trust store with only %s accepts exactly its peers, in both directions', async (_, trust, trusted) => {
  const own = await peer('app', trust);
  for (const name of names) {
    const other = await peer(name, everyone);
    const isTrusted = trusted.includes(name);
    expect([name, await accepts(own, other), await dials(own, other)]).toEqual([name, isTrusted, isTrusted]);
  }
});

test('a reloaded trust store also works without a root CA', async () => {
  let reloads = 0;
  const own = await peer('app', app, () => (reloads += 1));
  const other = await peer('other', everyone);
  expect(await accepts(own, other)).toBe(false);
  fs.writeFileSync(`${own.location}.new`, issuing);
  fs.renameSync(`${own.location}.new`, own.location);
  await expect.poll(() => reloads, { timeout: 60_000 }).toBeGreaterThan(0);
  expect(await accepts(own, other)).toBe(true);
});

test.each([
  ['the issuing CA', issuing, ['app', 'other']],
  ['one member’s certificate', app, ['app']],
])('the client, zkCli and the console can use only %s as their trust anchor', async (_, ca, trusted) => {
  for (const name of names) {
    const socket = await (await peer(name, everyone)).connect();
    const settings = { ca, cert: keyStores.app, key: keyStores.app, servername: null };
    const isSecured = await secured(socket, settings, '127.0.0.1', new AbortController().signal).then(
      (secure) => Boolean(secure.on('error', () => {})),
      () => false,
    );
    expect([name, isSecured]).toEqual([name, trusted.includes(name)]);
  }
});
