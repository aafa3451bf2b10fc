import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { connectTo } from '../../support/connect';
import { startInProcess } from '../../support/in-process';
import { startTcpProxy } from '../../support/tcp-proxy';
import { removeDir, tempDir } from '../../support/temp';

test('reports a new session even if its first connection drops while watches are restored', async () => {
  const dir = await tempDir('session-renewed');
  const server = await startInProcess(dir, { tickTime: 500 });
  const proxy = await startTcpProxy(server.port);
  // This release has no setWatches, so the client restores watches with reads.
  const client = connectTo(proxy.port, { versionOf: () => 'v25.8.3.66-lts', sessionTimeoutMs: 1_000 });
  const other = connectTo(server.port);
  try {
    await client.create('/ephemeral', null, openAcl, 'ephemeral');
    await client.exists('/ephemeral', true);
    await other.exists('/ephemeral', true);
    const sessionEnded = new Promise((resolve) => other.onWatch(resolve));
    proxy.refuse(true);
    proxy.cut();
    await sessionEnded;
    const attached = new Promise((resolve) => client.onAttached(resolve));
    proxy.cutAtReplyTo(ops.exists.code);
    proxy.refuse(false);
    expect(await attached).toEqual({ newSession: true });
  } finally {
    await Promise.all([client.close(), other.close()]);
    await proxy.stop();
    await server.close();
    await removeDir(dir);
  }
});
