import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { cluster, startServices, type ServicesHost } from '../../support/console-host';
import { linesOf } from '../../support/first-lines';
import { HostClient, loop } from '../../support/host-client';
import { memberKinds, startMember, type Member } from '../../support/member';
import { freePorts } from '../../support/ports';
import { removeDir, tempDir } from '../../support/temp';
import * as certificates from '../../support/tls-certificates';
import { until } from '../../support/wait';

/** A client repeatedly connects to the TLS port without TLS, or logs in with wrong credentials. */

let home: string;
let members: readonly Member[];
let host: ServicesHost;
const loops: ReturnType<typeof loop>[] = [];
beforeAll(async () => {
  home = await tempDir('handshakes');
  const keyStore = path.join(home, 'member.pem');
  const trustStore = path.join(home, 'ca.pem');
  await writeFile(keyStore, certificates.memberPem + certificates.memberKey);
  await writeFile(trustStore, certificates.caPem);
  const ports = await freePorts(memberKinds.length);
  members = await Promise.all(
    memberKinds.map((kind, index) =>
      startMember(kind, {
        config: {
          secureClientPort: ports[index]!,
          serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
          'ssl.keyStore.location': keyStore,
          'ssl.keyStore.password': '',
          'ssl.trustStore.location': trustStore,
          'ssl.trustStore.password': '',
        },
      }),
    ),
  );
  host = startServices(members.map(({ port }, index) => cluster(memberKinds[index]!, [port])));
  const own = members[memberKinds.indexOf('zoodeck')]!;
  loops.push(
    loop(
      500,
      () => HostClient.open(own.port, '127.0.0.66'),
      (client) => client.logInWrongly(),
    ),
  );
  for (const port of ports)
    loops.push(
      loop(
        500,
        () => HostClient.open(port, '127.0.0.65'),
        async () => null,
      ),
    );
});
afterAll(async () => {
  await Promise.all(loops.map(({ stop }) => stop()));
  await host?.stop();
  await Promise.all((members ?? []).map((member) => member.stop()));
  await removeDir(home);
});

test('reports failed TLS handshakes with the member and a likely cause', async () => {
  await Promise.all(
    memberKinds.map(async (name, index) => {
      const line = await until(`${name} refuses TLS`, async () =>
        (await linesOf(name)).find(({ problem }) => problem.kind === 'failedHandshakes'),
      );
      const { port } = members[index]!;
      expect(line.problem.tone).toBe('note');
      expect(line.english).toMatch(
        new RegExp(
          `^127\\.0\\.0\\.1:${port} rejected \\d+ TLS connections in the last minute\\. A client connects without TLS`,
        ),
      );
      expect(line.chinese).toMatch(
        new RegExp(`^127\\.0\\.0\\.1:${port} 最近 1 分钟内拒绝了 \\d+ 个 TLS 连接。`),
      );
    }),
  );
});

test('reports rejected logins on the bundled server, which counts them', async () => {
  const { english, chinese } = await until('logins are refused', async () =>
    (await linesOf('zoodeck')).find(({ problem }) => problem.kind === 'refusedLogins'),
  );
  expect(english).toMatch(
    /^127\.0\.0\.1:\d+ rejected \d+ logins in the last minute\. A client keeps retrying with a wrong user name/,
  );
  expect(chinese).toMatch(/^127\.0\.0\.1:\d+ 最近 1 分钟内拒绝了 \d+ 次登录。/);
});
