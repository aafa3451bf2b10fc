import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { lockDataFolder } from '@/lib/launch/data-folder';
import { StartupError } from '@/lib/launch/startup-error';
import { contentSecurityPolicy, newNonce } from '@/lib/launch/headers';
import { readable } from '@/lib/launch/log';
import { nodeFault, oldestNode } from '@/lib/launch/node-version.mjs';
import { describeListenError, requireFreePorts } from '@/lib/launch/ports';
import { zooCfg } from '@/lib/launch/zoo-cfg';
import { ensemblePorts, freePort } from '../../support/ports';
import { removeDir, tempDir } from '../../support/temp';

const cleanups: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

describe('the version of Node', () => {
  test.each(['26.0.0', '26.15.1', '100.1.0'])('%s is accepted', (version) => {
    expect(nodeFault(version)).toBeNull();
  });

  test.each(['8.17.0', '20.20.2', '25.9.0'])('%s is rejected with a one-line message', (version) => {
    const fault = nodeFault(version)!;
    expect(fault).toContain(`needs Node 26 or newer; this is Node ${version}`);
    expect(fault).not.toContain('\n');
  });

  test.each(['start', 'build', 'preprepare', 'prepack', 'test', 'test:all', 'test:alone', 'check'])(
    'the script %s exits with the message on an old version',
    (name) => {
      const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as {
        scripts: Record<string, string>;
      };
      const args = ['--no-strip-types', ...scripts[name]!.split(' ').slice(1)];
      const older = { ...process.versions, node: '18.20.4' };
      const asOlder = `Object.defineProperty(process, 'versions', { value: ${JSON.stringify(older)} })`;
      const child = spawnSync(process.execPath, [`--import=data:text/javascript,${asOlder}`, ...args]);
      expect(child.stderr.toString()).toBe(`${nodeFault('18.20.4')!}\n`);
      expect(child.stdout.toString()).toBe('');
      expect(child.status).toBe(1);
    },
  );

  test('the minimum matches engines in package.json', () => {
    const { engines } = JSON.parse(readFileSync('package.json', 'utf8')) as { engines: { node: string } };
    expect(engines.node).toBe(`>=${oldestNode}.0.0`);
  });
});

test('EACCES is reported as missing privileges on Linux and as a reserved port on Windows', () => {
  expect(describeListenError('127.0.0.1', 80, 'EACCES', 'linux')).toContain('needs privileges');
  expect(describeListenError('127.0.0.1', 3000, 'EACCES', 'win32')).toContain('is reserved. `netsh ');
});

test('the policy lets only scripts with this request’s nonce run, and no two requests share one', () => {
  const policy = contentSecurityPolicy('abc', false);
  expect(policy).toContain("script-src 'self' 'nonce-abc' 'strict-dynamic';");
  expect(policy).not.toMatch(/script-src[^;]*unsafe/);
  for (const directive of [
    "object-src 'none'",
    "base-uri 'none'",
    "frame-ancestors 'none'",
    "connect-src 'self'",
  ]) {
    expect(policy.split('; ')).toContain(directive);
  }
  expect(new Set(Array.from({ length: 100 }, newNonce)).size).toBe(100);
});

describe("the bundled server's zoo.cfg", () => {
  const address = { host: '127.0.0.1', port: 2181, dataDir: '/d/server/data' };

  test('is written once with what the console needs', () => {
    const lines = zooCfg(null, address).trimEnd().split('\n');
    expect(lines).toContain('4lw.commands.whitelist=*');
    expect(lines.slice(-3)).toEqual([
      'dataDir=/d/server/data',
      'clientPortAddress=127.0.0.1',
      'clientPort=2181',
    ]);
  });

  test('keeps an operator’s lines and updates the managed ones', () => {
    const edited = `${zooCfg(null, address)}snapCount=500\n# mine\n`;
    const again = zooCfg(edited, { ...address, port: 2200 });
    expect(again).toContain('snapCount=500\n# mine\n');
    expect(again.match(/^clientPort=/gm)).toHaveLength(1);
    expect(again).toContain('\nclientPort=2200\n');
    expect(zooCfg(again, { ...address, port: 2200 })).toBe(again);
  });

  test("doubles a Windows path's backslashes, which the format takes as escapes", () => {
    expect(zooCfg(null, { ...address, dataDir: 'C:\\data' })).toContain('dataDir=C:\\\\data\n');
  });

  test('escapes non-ASCII characters in the path so that Apache’s server can read it', () => {
    expect(zooCfg(null, { ...address, dataDir: '/home/jürgen' })).toContain('dataDir=/home/j\\u00fcrgen\n');
  });
});

describe('startup checks', () => {
  test('only one process can lock a data folder, and the error names the holder', async () => {
    const folder = await tempDir('hold');
    cleanups.push(() => removeDir(folder));
    const release = lockDataFolder(folder);
    expect(() => lockDataFolder(folder)).toThrow(StartupError);
    expect(() => lockDataFolder(folder)).toThrow(`in use by another Zoodeck (process ${process.pid})`);
    release();
    lockDataFolder(folder)();
  });

  test('reports a data folder that cannot be created in one line', async () => {
    const folder = await tempDir('hold');
    cleanups.push(() => removeDir(folder));
    writeFileSync(`${folder}/file`, '');
    expect(() => lockDataFolder(`${folder}/file`)).toThrow(
      `The data folder ${folder}/file cannot be used (ENOTDIR).`,
    );
  });

  test('reports a database file that cannot be opened in one line with the reason', async () => {
    const folder = await tempDir('hold');
    cleanups.push(() => removeDir(folder));
    mkdirSync(`${folder}/console/hold.db`, { recursive: true });
    expect(() => lockDataFolder(folder)).toThrow(
      /^The data folder \S+ cannot be used \(\S+hold\.db cannot be opened for writing\)\.$/,
    );
  });

  test('reports a non-local address without suggesting another port', async () => {
    const elsewhere = { host: '192.0.2.1', port: await freePort() };
    await expect(requireFreePorts(elsewhere, null)).rejects.toThrow(
      /^192\.0\.2\.1 is not an address of this machine\.$/,
    );
  });

  test('reports a port in use and suggests the option to change it', async () => {
    const holder = createServer();
    await new Promise<void>((resolve) => holder.listen(0, '127.0.0.1', resolve));
    cleanups.push(() => new Promise((resolve) => holder.close(resolve)));
    const { port } = holder.address() as AddressInfo;
    const taken = { host: '127.0.0.1', port };
    const free = { host: '127.0.0.1', port: await freePort() };
    const single = (serverPort: number) =>
      ({ kind: 'single', serverPort, peerPort: serverPort + 7 }) as const;
    await expect(requireFreePorts(taken, null)).rejects.toThrow(
      `Port ${port} on 127.0.0.1 is taken by another program. Choose another for the console: npm start -- --port ${port + 1}`,
    );
    await expect(requireFreePorts(free, single(port))).rejects.toThrow(
      `npm start -- --connect 127.0.0.1:${port}`,
    );
    await expect(requireFreePorts(taken, null, 'zoodeck')).rejects.toThrow(`zoodeck --port ${port + 1}`);
    await expect(requireFreePorts(free, null)).resolves.toBeUndefined();
  });

  test('reports an ensemble port in use and names the member that needs it', async () => {
    const holder = createServer();
    await new Promise<void>((resolve) => holder.listen(0, '127.0.0.1', resolve));
    cleanups.push(() => new Promise((resolve) => holder.close(resolve)));
    const { port } = holder.address() as AddressInfo;
    const serverPort = await ensemblePorts();
    const free = { host: '127.0.0.1', port: await freePort() };
    const plan = { kind: 'ensemble', serverPort, peerPort: port - 1 } as const;
    const said = await requireFreePorts(free, plan).catch((error: Error) => error.message);
    expect(said).toContain(
      `Port ${port} on 127.0.0.1 is taken by another program. It would be zk2's for its peers.\n`,
    );
    expect(said).toContain(`npm start -- --server-port ${serverPort + 100} --peer-port ${port + 99}`);
    expect(said).not.toContain('--connect');
  });

  test('suggests all taken client ports for connecting to a running ensemble', async () => {
    const serverPort = await ensemblePorts();
    const ports = [serverPort, serverPort + 1, serverPort + 2];
    for (const port of ports) {
      const holder = createServer();
      await new Promise<void>((resolve) => holder.listen(port, '127.0.0.1', resolve));
      cleanups.push(() => new Promise((resolve) => holder.close(resolve)));
    }
    const free = { host: '127.0.0.1', port: await freePort() };
    const plan = { kind: 'ensemble', serverPort, peerPort: serverPort + 7 } as const;
    await expect(requireFreePorts(free, plan)).rejects.toThrow(
      `npm start -- --connect ${ports.map((port) => `127.0.0.1:${port}`).join(',')}. `,
    );
  });
});

test('formats a JSON log line for a terminal', () => {
  const line = JSON.stringify({
    level: 'warn',
    time: '2026-11-22T12:00:01.000Z',
    event: 'memberDown',
    member: 'zk1:2181',
    msg: 'a member is down',
  });
  expect(readable(line)).toBe('12:00:01 warn  a member is down member=zk1:2181');
});

test('escapes line breaks and terminal control codes in log fields', () => {
  const fields = { level: 'warn', time: '2026-11-22T12:00:01.000Z', msg: 'm', fault: 'a\n\u001b[2Jb' };
  const shown = readable(JSON.stringify(fields));
  expect(shown.endsWith('m fault="a\\n\\u001b[2Jb"')).toBe(true);
});
