import { afterEach, beforeEach, expect, test } from 'vitest';
import { oldestNode } from '@/lib/launch/node-version.mjs';
import { pageUrl } from '../e2e/pages';
import { type Child, runToEnd, startChild } from '../support/child';
import { root } from '../support/member';
import { nodeOfVersion } from '../support/node-versions.ts';
import { userEnv } from '../support/packed';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

// Tests that this machine's build runs on the oldest supported Node.
let folder: string;
let zoodeck: Child | undefined;
beforeEach(async () => {
  folder = await tempDir('versions');
});
afterEach(async () => {
  await zoodeck?.stop(20_000);
  await removeDir(folder);
});

/** Starts the console with one member, and uses both. */
async function expectItServes(here: {
  readonly cwd: string;
  readonly env: Record<string, string | undefined>;
}): Promise<void> {
  const [port, serverPort] = (await freePorts(2)) as [number, number];
  const ports = ['--port', String(port), '--server-port', String(serverPort)];
  const started = startChild('npm', ['start', '--', '--single', '--data', `${folder}/data`, ...ports], here);
  zoodeck = started;
  await until(
    'the console serves',
    () => {
      if (!started.running()) throw new Error(started.output());
      return started.output().includes('Press Ctrl-C to stop.') || undefined;
    },
    300_000,
  );
  expect(started.output()).not.toMatch(/warning/i);
  const page = await fetch(pageUrl(`http://127.0.0.1:${port}`, 'local', 'overview'));
  expect([page.status, await page.text()]).toEqual([200, expect.stringContaining('Zoodeck')]);
  const member = ['-server', `127.0.0.1:${serverPort}`];
  await runToEnd('server/bin/zkCli', [...member, 'create', '/kept', 'yes'], here);
  expect(await runToEnd('server/bin/zkCli', [...member, 'get', '/kept'], here)).toBe('yes\n');
}

test('`npm start` on the oldest supported Node', async () => {
  const version = `${oldestNode}.0.0`;
  const env = { ...userEnv, PATH: `${await nodeOfVersion(version)}:${process.env.PATH}` };
  expect(await runToEnd('node', ['--version'], { cwd: root, env })).toBe(`v${version}\n`);
  await expectItServes({ cwd: root, env });
});
