import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { printHistory } from '@/server/tools/data/history-print';
import { dataLocationOf } from '@/server/tools/data/data-location';
import { connectTo } from '@/tests/support/connect';
import { startInProcess } from '@/tests/support/in-process';
import { Lines } from '@/tests/support/lines';
import { removeDir, tempDir } from '@/tests/support/temp';

/** Reports which session changed a znode, from the files of a stopped server. */

const zxidMax = (1n << 63n) - 1n;
let folder: string;
let sessions: { ann: string; bob: string };

beforeAll(async () => {
  folder = await tempDir('znode-history');
  const server = await startInProcess(folder, { forceSync: 'no' });
  const ann = connectTo(server.port);
  const bob = connectTo(server.port);
  await ann.create('/config', null, openAcl, 'persistent');
  await ann.create('/config/db', Buffer.from('host=a'), openAcl, 'persistent');
  await ann.create('/configuration', Buffer.from('another'), openAcl, 'persistent');
  await bob.setData('/config/db', Buffer.from('host=b'), -1);
  await bob.setACL('/config/db', [{ perms: 31, scheme: 'ip', id: '10.0.0.1' }], -1).catch(() => undefined);
  await ann.create('/config/lock', Buffer.from('ann'), openAcl, 'ephemeral');
  await bob.multi([
    { op: 'create', path: '/config/draft', data: Buffer.from('1'), acl: [...openAcl], flags: 0 },
    { op: 'delete', path: '/config/draft', version: -1 },
    { op: 'delete', path: '/config/db', version: -1 },
  ]);
  sessions = {
    ann: formatSessionId(ann.status.sessionId!),
    bob: formatSessionId(bob.status.sessionId!),
  };
  await ann.close();
  await bob.close();
  await server.close();
});
afterAll(() => removeDir(folder));

async function history(path: string, isJson: boolean): Promise<string[]> {
  const out = new Lines(1);
  const complaints: string[] = [];
  const options = { path, isJson, from: 0n, to: zxidMax };
  expect(await printHistory(dataLocationOf(folder), options, out, (line) => complaints.push(line))).toBe(
    true,
  );
  expect(complaints).toEqual([]);
  return out.all;
}

test('lists each change of a znode and its descendants with the session and previous value', async () => {
  const lines = (await history('/config', false)).map((line) => line.replace(/^\S+Z 0x\w+ session /, ''));
  expect(lines).toEqual([
    `${sessions.ann} created /config: no data`,
    `${sessions.ann} created /config/db: host=a`,
    `${sessions.bob} set /config/db: host=a -> host=b`,
    `${sessions.bob} ACL set /config/db: world:anyone:31 -> ip:10.0.0.1:31`,
    `${sessions.ann} created /config/lock: ann`,
    `${sessions.bob} deleted /config/db: host=b`,
    `${sessions.ann} deleted, because its session ended /config/lock: ann`,
  ]);
});

test('the JSON output has base64 values and ACLs', async () => {
  const rows = (await history('/config/db', true)).map((line) => JSON.parse(line));
  expect(rows.map(({ kind }) => kind)).toEqual(['create', 'set', 'acl', 'delete']);
  expect(rows[3]).toMatchObject({
    session: sessions.bob,
    before: { data: Buffer.from('host=b').toString('base64'), acl: [{ scheme: 'ip', id: '10.0.0.1' }] },
    after: null,
  });
});
