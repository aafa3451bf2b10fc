import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';
import { createFlags } from '@/lib/protocol/proto';
import { connectTo } from '../../support/connect';
import { startInProcess, type InProcessServer } from '../../support/in-process';
import { type OldRelease, type OlderMember, startOlderMember } from '../../support/older-member';
import { removeDir, tempDir } from '../../support/temp';

let dir: string;
let server: InProcessServer;
let member: OlderMember;
let client: ZooKeeperClient;

beforeAll(async () => {
  dir = await tempDir('older-members');
  server = await startInProcess(dir);
});
afterEach(async () => {
  await client.close();
  await member.stop();
});
afterAll(async () => {
  await server.close();
  await removeDir(dir);
});

async function connectToOld(
  release: OldRelease,
  version: string | null = null,
  isSilent = false,
): Promise<void> {
  member = await startOlderMember(server.port, release, isSilent);
  client = connectTo(member.port, { versionOf: () => version });
}

const codeOf = (error: unknown): string => (isKeeperError(error) ? error.code : String(error));
const refusedAs = (call: Promise<unknown>): Promise<string> => call.then(() => 'done', codeOf);

test.each([null, '3.4.14'])(
  'sends no unsupported operation to ZooKeeper 3.4 (known version: %s)',
  async (version) => {
    await connectToOld('3.4.14', version);
    const created = await client.create('/a-', Buffer.from('four'), openAcl, 'ephemeralSequential');
    const { value: stat } = await client.exists(created.value.path);
    expect(created.value.stat).toEqual(stat);
    expect(stat).toMatchObject({ dataLength: 4, ephemeralOwner: client.status.sessionId });
    const together = await client.multi([
      { op: 'create2', path: '/t', data: Buffer.from('x'), acl: [...openAcl], flags: createFlags.persistent },
      { op: 'delete', path: '/t', version: 0 },
    ]);
    expect(together.value).toMatchObject([
      { op: 'create2', path: '/t', stat: { dataLength: 1 } },
      { op: 'delete' },
    ]);
    const owner = {};
    await client.exists('/b', owner);
    await client.releaseWatches(owner, ['/b']);
    await client.removeWatches('/b');
    if (version === null) return;
    expect(await refusedAs(client.whoAmI())).toBe('UNIMPLEMENTED');
    expect(await refusedAs(client.addWatch('/', 'persistent'))).toBe('UNIMPLEMENTED');
    expect(await refusedAs(client.create('/c', null, openAcl, 'container'))).toBe('UNIMPLEMENTED');
    expect(member.refused).toEqual([]);
    expect(member.sessions()).toBe(1);
  },
);

test.each([
  ['with', false],
  ['without', true],
])('an operation that a member rejects %s a response does not fail other requests', async (_, isSilent) => {
  await connectToOld('3.5.10', null, isSilent);
  await client.create('/busy', null, openAcl, 'persistent');
  const { sessionId } = client.status;
  const before = Array.from({ length: 20 }, () => client.setData('/busy', Buffer.from('1'), -1));
  const asked = refusedAs(client.whoAmI());
  const behind = Array.from({ length: 20 }, () => client.setData('/busy', Buffer.from('2'), -1));
  await Promise.all([...before, ...behind]);
  expect(await asked).toBe('UNIMPLEMENTED');
  expect((await client.getData('/busy')).value.stat.version).toBe(40);
  expect(await refusedAs(client.whoAmI())).toBe('UNIMPLEMENTED');
  expect(member.refused).toEqual([ops.whoAmI.code]);
  expect(client.status.sessionId).toBe(sessionId);
  await client.delete('/busy', -1);
});

test('detects a member’s capabilities again after it restarts with another release', async () => {
  await connectToOld('3.5.10');
  expect(await refusedAs(client.addWatch('/', 'persistent'))).toBe('UNIMPLEMENTED');
  await client.exists('/');
  expect(client.lacks('addWatch')).toBe(true);
  member.become('present');
  const attached = new Promise<void>((resolve) => client.onAttached(() => resolve()));
  member.cut();
  await attached;
  expect(client.lacks('addWatch')).toBe(false);
  await client.addWatch('/', 'persistent');
});
