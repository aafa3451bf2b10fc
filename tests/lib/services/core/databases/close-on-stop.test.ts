import { expect, onTestFinished, test } from 'vitest';
import { consoleHost } from '@/lib/config/host';
import { openAcl } from '@/lib/protocol/data';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { cluster, startServices } from '../../../../support/console-host';
import { startInProcess } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';

test('stores the newest zxid at shutdown, even if its database was opened before the session', async () => {
  const dir = await tempDir('close-on-stop');
  const server = await startInProcess(dir);
  const main = cluster('c', [server.port]);
  const host = startServices([main]);
  onTestFinished(async () => {
    await host.stop();
    await server.close();
    await removeDir(dir);
  });
  journalDatabase();
  const { zxid } = await clusterSession(main).use().create('/a', null, openAcl, 'persistent');

  await consoleHost().stopHooks.run();

  expect(host.warnings).toEqual([]);
  lineageOf.forget('c');
  expect(lineageOf('c').newestZxid).toBe(zxid);
});
