import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import { readSpans } from '@/lib/data/history/spans';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { firstSettings } from '@/lib/services/ensemble/members/settings-monitor';
import { build } from '@/server/recover/build';
import { MemberFolder } from '../server/source/histories';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices } from '../support/console-host';
import { startMember } from '../support/member';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Apache's leader serves the empty /zookeeper/config of a built folder, as a standalone server does. */

test('the recorder follows a rebuilt leader, and a watch that replaces it keeps its spans', async () => {
  const home = await tempDir('rebuilt');
  const source = new MemberFolder(path.join(home, 'source')).write(10).dataDir;
  const { folders } = await build({ source, out: path.join(home, 'out'), ids: [1], nowMs: Date.now() });
  const [quorum, election] = await freePorts(2);
  const config = {
    standaloneEnabled: false,
    initLimit: 10,
    syncLimit: 10,
    'server.1': `127.0.0.1:${quorum}:${election}`,
  };
  let member = await startMember('apache', { dataDir: folders[0], config });
  const main = cluster('main', [member.port]);
  const host = startServices([main]);
  const client = connectTo(member.port);
  onTestFinished(async () => {
    client.close();
    await host.stop();
    await member.stop();
    await removeDir(home);
  });
  const records = async (wanted: string) => {
    await clusterProber(main).refresh(0);
    await firstSettings(main, Date.now());
    await callRoute(recorder.PUT, 'PUT', 'main', { body: { on: true } });
    await until(`the source is the ${wanted}`, async () => {
      const { body } = await callRoute(recorder.GET, 'GET', 'main');
      return (body.state === 'level' && body.source === wanted) || undefined;
    });
  };
  const spans = () => readSpans(path.join(recorderFolder(main), 'tree'));

  expect((await client.getConfig()).value.data?.length ?? 0).toBe(0);
  await records('leader');
  await expect.poll(spans).toHaveLength(1);

  await callRoute(recorder.PUT, 'PUT', 'main', { body: { on: false } });
  await member.stop();
  member = await startMember('apache', { port: member.port });
  await records('watch');
  expect(spans()).toMatchObject([{ ending: 'replaced' }]);
});
