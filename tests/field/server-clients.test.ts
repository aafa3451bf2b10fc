import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { SecureVersion, TLSSocket } from 'node:tls';
import { expect, test } from 'vitest';
import { startChild } from '../support/child';
import { fieldCases } from '../support/field-cases.ts';
import { root } from '../support/member';
import { freePort } from '../support/ports';
import { RawConnection } from '../support/raw-connection';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Tests the key stores that operators use for client connections. */

const versionSpoken = async (port: number, maxVersion?: SecureVersion): Promise<string | null> => {
  const connection = await RawConnection.open(port, '127.0.0.1', 10_000, {
    rejectUnauthorized: false,
    maxVersion,
  });
  const version = (connection.socket as TLSSocket).getProtocol();
  connection.socket.destroy();
  return version;
};

test.each([
  ['keyP12.p12', 'trustP12.p12'],
  ['keyJKS.jks', 'trustJKS.jks'],
  ['keyOLD.p12', 'trustP12.p12'],
])('clients are served over TLS 1.3 and 1.2 with the key store %s and trust store %s', async (key, trust) => {
  const folder = path.join(fieldCases, 'server/tls-java-stores');
  const home = await tempDir('field-tls');
  const port = await freePort();
  const text = readFileSync(path.join(folder, 'zoo.cfg'), 'utf8')
    .replace(/^dataDir=.*$/m, `dataDir=${home}`)
    .replace('33763', String(port))
    .replace('keyP12.p12', key)
    .replace('trustP12.p12', trust);
  writeFileSync(path.join(home, 'zoo.cfg'), text);
  const zkServer = path.join(root, 'server/bin/zkServer');
  const server = startChild(zkServer, ['start-foreground', path.join(home, 'zoo.cfg')], { cwd: folder });
  try {
    await until('the server serves or ended', () =>
      server.output().includes('Serving clients') || !server.running() ? true : undefined,
    );
    expect(server.running(), server.output()).toBe(true);
    expect(await versionSpoken(port)).toBe('TLSv1.3');
    expect(await versionSpoken(port, 'TLSv1.2')).toBe('TLSv1.2');
  } finally {
    await server.stop();
    await removeDir(home);
  }
});
