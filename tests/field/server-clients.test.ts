import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { SecureVersion, TLSSocket } from 'node:tls';
import { expect, test } from 'vitest';
import { runToEnd, startChild } from '../support/child';
import { fieldCases } from '../support/field-cases.mjs';
import { root, startMember } from '../support/member';
import { freePort } from '../support/ports';
import { RawConnection } from '../support/raw-connection';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Tests current clients, and the key stores that operators use with them. */

/** The output of sem.py against ZooKeeper 3.9.5. */
const semantics = `addWatch persistent 0
getData with a one-time watch 0
 set 0 events [('DataChanged', '/w', 4)]
 set 1 events [('DataChanged', '/w', 5)]
 set 2 events [('DataChanged', '/w', 6)]
--- recursive + getData watch on the same path
 set 0 events [('DataChanged', '/r', 8)]
 set 1 events [('DataChanged', '/r', 9)]
 child created: events [('Created', '/r/kid', 10)]
--- exists without READ
create 0
exists by a stranger: err -102 stat bytes 0
getData by a stranger: err -102
--- create2 in multi
err 0 result type 15 bytes 93 (3.8.2+: type 15 with a Stat)
--- removeWatches of types 4, 5 (3.9)
4 0
5 -121
--- IPv6 in an ACL
0 0
`;

test('watches, unauthorized reads, transactions and ACLs behave as in ZooKeeper 3.9.5', async () => {
  const member = await startMember('zoodeck');
  try {
    const script = path.join(fieldCases, 'server/sem.py');
    const env = { PYTHONDONTWRITEBYTECODE: '1' };
    expect(await runToEnd('/usr/bin/python3', [script, String(member.port)], { env })).toBe(semantics);
  } finally {
    await member.stop();
  }
});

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
