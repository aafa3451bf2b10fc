import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import type { Child } from '../support/child';
import { connectTo } from '../support/connect';
import { copyCase, startServer } from '../support/field-server';
import { fourLetter } from '../support/four-letter';
import { removeDir, tempDir } from '../support/temp';

/** Tests real-world configuration folders. Each is copied, given free ports and its own data folder, and started. */

let home: string;
let server: Child | null = null;

beforeEach(async () => {
  home = await tempDir('field-config');
});

afterEach(async () => {
  await server?.stop();
  server = null;
  await removeDir(home);
});

const dataDir = (): string => path.join(home, 'data');

/** Copies the case and returns its client port, which is the lowest one it names. */
const copyOf = async (name: string, files?: string[]): Promise<number> =>
  (await copyCase(name, home, home, files))[0]!;

async function start(script: string, args: string[], env: Record<string, string> = {}): Promise<string> {
  server = await startServer(script, args, home, env);
  expect(server.running(), server.output()).toBe(true);
  return server.output();
}

test('applies the super user and the request size limit from a bash java.env', async () => {
  const port = await copyOf('java-env-bash');
  await start('zkServer', ['start-foreground'], { ZOOCFGDIR: home });
  const nobody = connectTo(port, { requestBytesMax: 4 << 20 });
  const superUser = connectTo(port);
  superUser.addAuthInfo('digest', Buffer.from('super:test'));
  try {
    const value = Buffer.alloc(2 << 20, 'v');
    await nobody.create('/closed', value, [{ perms: 31, scheme: 'ip', id: '192.0.2.1' }], 'persistent');
    await expect(nobody.getData('/closed')).rejects.toMatchObject({ code: 'NOAUTH' });
    expect((await superUser.getData('/closed')).value.data?.equals(value)).toBe(true);
  } finally {
    nobody.close();
    superUser.close();
  }
});

test.each(['zkServer', 'zkServer.sh'])('%s start zoo1.cfg reads conf/zoo1.cfg', async (script) => {
  const port = await copyOf('name-in-conf', ['conf/zoo1.cfg']);
  await start(script, ['start-foreground', 'zoo1.cfg']);
  expect(await fourLetter(port, 'srvr')).toContain('Mode: standalone');
});

test.each([
  ['kerberos-names', ['jaasLoginRenew has no meaning for this server']],
  ['skipacl-true', ['skipACL=true counts as no']],
  ['true-for-yes', []],
])('%s starts, and warns about settings that have no effect', async (name, warnings) => {
  const port = await copyOf(name);
  const output = await start('zkServer', ['start-foreground', 'zoo.cfg']);
  for (const warning of warnings) expect(output).toContain(warning);
  const client = connectTo(port);
  try {
    // ACLs are checked.
    await client.create('/closed', null, [{ perms: 31, scheme: 'ip', id: '192.0.2.1' }], 'persistent');
    await expect(client.getData('/closed')).rejects.toMatchObject({ code: 'NOAUTH' });
    await client.create('/open', null, openAcl, 'persistent');
  } finally {
    client.close();
  }
});

test('a member starts if every member uses its own loopback as the client address', async () => {
  const port = await copyOf('strimzi-client-address');
  mkdirSync(dataDir());
  writeFileSync(path.join(dataDir(), 'myid'), '1\n');
  await start('zkServer', ['start-foreground', 'zoo.cfg']);
  // The other two members are not running.
  expect(await fourLetter(port, 'srvr')).toBe('This ZooKeeper instance is not currently serving requests\n');
});
