import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { connectTo } from '../../support/connect';
import { startInProcess } from '../../support/in-process';
import { endSession } from '../../support/recipe-stage';
import { startTcpProxy } from '../../support/tcp-proxy';
import { removeDir, tempDir } from '../../support/temp';

test('reports a new session even if its first connection drops while watches are restored', async () => {
  const dir = await tempDir('session-renewed');
  const server = await startInProcess(dir);
  const proxy = await startTcpProxy(server.port);
  // This release has no setWatches, so the client restores watches with reads.
  const client = connectTo(proxy.port, { versionOf: () => 'v25.8.3.66-lts' });
  try {
    await client.create('/ephemeral', null, openAcl, 'ephemeral');
    await client.exists('/ephemeral', true);
    proxy.refuse(true);
    proxy.cut();
    await endSession(server.port, client);
    const attached = new Promise((resolve) => client.onAttached(resolve));
    proxy.cutAtReplyTo(ops.exists.code);
    proxy.refuse(false);
    expect(await attached).toEqual({ newSession: true });
  } finally {
    await client.close();
    await proxy.stop();
    await server.close();
    await removeDir(dir);
  }
});
