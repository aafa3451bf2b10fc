import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { screen, waitFor } from '@testing-library/react';
import { expect, onTestFinished, test } from 'vitest';
import { ConfigurationPanel } from '@/components/settings/clusters/configuration-panel';
import { consoleHost } from '@/lib/config/host';
import { installReloader } from '@/lib/config/reloader';
import { readConfig } from '@/lib/launch/read-config';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { pageScene } from '../../support/dom/page-scene';
import { removeDir, tempDir } from '../../support/temp';

const { open } = pageScene('configuration');

test('Settings names a missing secret file until it is back, and the session stays', async () => {
  const dir = await tempDir('configuration');
  onTestFinished(() => removeDir(dir));
  const config = path.join(dir, 'zoodeck.yaml');
  const secret = path.join(dir, 'digest.txt');
  const { dataDir, clusters } = consoleHost().settings;
  const connect = `127.0.0.1:${clusters[0]!.members[0]!.port}`;
  const auth = [{ scheme: 'digest', secretFile: 'digest.txt' }];
  writeFileSync(
    config,
    JSON.stringify({ data: dataDir, clusters: [{ id: 'configuration', connect, auth }] }),
  );
  writeFileSync(secret, 'ann:word');
  const reloader = readConfig({ config, dev: false }, { NODE_ENV: 'test' }, dir).reloader!;
  installReloader(reloader);
  await reloader.reload();
  const session = () => clusterSession(consoleHost().settings.clusters[0]!);
  await session().use().sync('/');
  const { sessionId } = session().view();
  expect(sessionId).not.toBeNull();
  const user = open('/settings', <ConfigurationPanel />);
  const reload = async () => user.click(await screen.findByRole('button', { name: 'Reload' }));

  rmSync(secret);
  await reload();
  await screen.findByText('A secret file is missing');
  await screen.findByText(`clusters[0].auth[0].secretFile ${secret} cannot be read (ENOENT)`);
  expect(session().view()).toMatchObject({ sessionId });

  writeFileSync(secret, 'ann:word');
  await reload();
  await waitFor(() => expect(screen.queryByText('A secret file is missing')).toBeNull());
  expect(session().view()).toMatchObject({ sessionId });
});
