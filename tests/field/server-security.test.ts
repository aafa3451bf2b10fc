import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import tls from 'node:tls';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runToEnd, type Child } from '../support/child';
import { fieldCases } from '../support/field-cases.ts';
import { copyCase, startServer } from '../support/field-server';
import { fourLetter } from '../support/four-letter';
import { root } from '../support/member';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Tests real-world passwords, certificates and TLS settings, and shell input. */

let home: string;
const servers: Child[] = [];

beforeEach(async () => void (home = await tempDir('field-security')));
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.stop()));
  await removeDir(home);
});

async function start(folder: string, file = 'zoo.cfg', env: Record<string, string> = {}): Promise<Child> {
  const server = await startServer('zkServer', ['start-foreground', file], folder, env);
  servers.push(server);
  return server;
}

const zkCli = (port: number, command: string[], folder: string, env: Record<string, string> = {}) =>
  runToEnd(path.join(root, 'server/bin/zkCli.sh'), ['-server', `127.0.0.1:${port}`, ...command], {
    cwd: folder,
    env: { ZOOCFGDIR: folder, ...env },
  });

test('a JAAS password that names a system property resolves to that property only', async () => {
  const folder = path.join(home, 'conf');
  const [port] = await copyCase('jaas-properties', folder, home);
  const server = await start(folder, undefined, { ZOOCFGDIR: folder });
  expect(server.running(), server.output()).toBe(true);
  expect(await zkCli(port!, ['whoami'], folder)).toContain('sasl: ann');
  const flags = '-Djava.security.auth.login.config=jaas.conf -Dshop.password=shop.password';
  const guess = zkCli(port!, ['whoami'], folder, { ZOOCFGDIR: home, CLIENT_JVMFLAGS: flags });
  await expect(guess).rejects.toThrow('refused the SASL user or password');
  await server.stop();
  const env = readFileSync(path.join(folder, 'java.env'), 'utf8');
  writeFileSync(path.join(folder, 'java.env'), env.replaceAll(' -Dshop.password=north7', ''));
  const refused = await start(folder, undefined, { ZOOCFGDIR: folder });
  expect(refused.running()).toBe(false);
  expect(refused.output()).toContain('user_ann needs the system property shop.password, which is not set');
});

test('the AdminServer accepts only the TLS versions in ssl.quorum.enabledProtocols', async () => {
  const folder = path.join(home, 'admin');
  const [, adminPort] = await copyCase('admin-tls-versions', folder, home);
  await copyCase('tls-java-stores', path.join(home, 'tls-java-stores'), home);
  const server = await start(folder);
  expect(server.running(), server.output()).toBe(true);
  const spoken = (version: tls.SecureVersion) =>
    new Promise<string | null>((resolve) => {
      const options = { host: '127.0.0.1', port: adminPort!, rejectUnauthorized: false };
      const socket = tls.connect({ ...options, minVersion: version, maxVersion: version });
      socket.once('secureConnect', () => socket.end(() => resolve(socket.getProtocol())));
      socket.once('error', () => resolve(null));
    });
  expect(await spoken('TLSv1.3')).toBe('TLSv1.3');
  expect(await spoken('TLSv1.2')).toBeNull();
});

test('members form a quorum with separate client and server certificates', async () => {
  const folder = path.join(home, 'two');
  const files = ['zoo1.cfg', 'zoo2.cfg'];
  const ports = await copyCase('separate-client-keystore', folder, home, files);
  const members = files.map((file, index) => {
    mkdirSync(path.join(home, `data-${index + 1}`));
    writeFileSync(path.join(home, `data-${index + 1}`, 'myid'), `${index + 1}\n`);
    return start(folder, file);
  });
  for (const member of await Promise.all(members))
    expect(member.output()).not.toContain('not a known setting');
  const modes = await until('both serve', async () => {
    const answers = await Promise.all(ports.slice(0, 2).map((port) => fourLetter(port, 'srvr')));
    const found = answers.map((answer) => /^Mode: (.*)$/m.exec(answer)?.[1]);
    return found.every((mode) => mode !== undefined) ? found.sort() : undefined;
  });
  expect(modes).toEqual(['follower', 'leader']);
});

test('JSON typed in double quotes, as in a system shell, is stored with its inner quotes', async () => {
  const [port] = await freePorts(1);
  writeFileSync(path.join(home, 'zoo.cfg'), `dataDir=${home}/data\nclientPort=${port}\n`);
  await start(home);
  const commands = path.join(fieldCases, 'server/shell-quotes/commands.txt');
  const shell = ['-c', 'exec "$0" -server "$1" < "$2"', path.join(root, 'server/bin/zkCli')];
  const output = await runToEnd('sh', [...shell, `127.0.0.1:${port}`, commands]);
  expect(output).toContain('{"name": "north", "open": true}');
});
