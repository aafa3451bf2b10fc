import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { createFlags } from '@/lib/protocol/proto';
import { mntr } from '@/tests/support/four-letter';
import { startInProcess } from '@/tests/support/in-process';
import { Stage } from '@/tests/support/stage';
import { removeDir, tempDir } from '@/tests/support/temp';

test('counts successful operations by type, and TTL znode creations and deletions', async () => {
  const dataDir = await tempDir('operation-counts');
  const server = await startInProcess(dataDir, { extendedTypesEnabled: 'true', forceSync: 'no' });
  const node = (path: string, flags = 0) => ({ path, data: null, acl: [...openAcl], flags });
  const s = new Stage(server.port);
  try {
    await s.open('a');
    await s.call('a', 'create', node('/a'));
    await s.call('a', 'create2', node('/b'));
    await s.call('a', 'create', node('/a'));
    await s.call('a', 'createTTL', { ...node('/ttl', createFlags.persistentWithTtl), ttl: 60_000n });
    await s.call('a', 'delete', { path: '/ttl', version: -1 });
    await s.call('a', 'exists', { path: '/none', watch: false });
    await s.call('a', 'getData', { path: '/a', watch: false });
    const values = await mntr(server.port);
    const counts = [...values].filter(([key, value]) => /^(op_count|ttl_node)_/.test(key) && value !== '0');
    expect(Object.fromEntries(counts)).toEqual({
      op_count_create: '3',
      op_count_create_session: '1',
      op_count_delete: '1',
      op_count_exists: '1',
      op_count_get_data: '1',
      // Includes the ping that the test stage sends to learn the last zxid.
      op_count_ping: '1',
      op_count_total: '8',
      ttl_node_created_count: '1',
      ttl_node_deleted_count: '1',
    });
  } finally {
    s.leave();
    await server.close();
    await removeDir(dataDir);
  }
});
