import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { OverviewResponse } from '@/lib/api/overview';
import type { RecoveryResponse } from '@/lib/api/recovery';
import { openAcl } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { runToEnd } from '../support/child';
import { apiCallerOf, startConsole, type RunningConsole } from '../support/console';
import { MixedEnsemble, type EnsembleMember } from '../support/ensemble-members';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { axeFaults } from './axe';

/** Copies the guided recovery's commands from the page, and runs them with `sh` on three of our members. */

let home: string;
let ensemble: MixedEnsemble;
let running: RunningConsole;

beforeAll(async () => {
  home = await tempDir('recovery');
  ensemble = await MixedEnsemble.start({
    kinds: ['zoodeck', 'zoodeck', 'zoodeck'],
    home,
    isSteady: true,
    configOf: (id) => ({ ...(id === 1 && { dataLogDir: path.join(home, "member 1's logs") }) }),
  });
  const client = ensemble.client();
  await client.create('/app', null, openAcl, 'persistent');
  for (let index = 0; index < 20; index += 1)
    await client.create(`/app/${index}`, null, openAcl, 'persistent');
  client.close();
  running = await startConsole({ connect: ensemble.members.map(({ address }) => address).join() });
});
afterAll(async () => {
  await closePages();
  await running?.stop();
  for (const { dataDir } of ensemble?.members ?? []) {
    const pid = await readFile(path.join(dataDir, 'zookeeper_server.pid'), 'utf8').catch(() => null);
    if (pid !== null) await runToEnd('kill', ['-9', pid.trim()]).catch(() => undefined);
  }
  await ensemble?.stop();
  await removeDir(home);
});

const read = async <Reply>(resource: string) =>
  (await apiCallerOf(running, 'main')('GET', resource)).body as Reply;
const problemKinds = async () => (await read<OverviewResponse>('overview')).problems.map(({ kind }) => kind);

const reaches = (page: Page, step: string, state: string) =>
  page.locator(`[data-step=${step}][data-state=${state}]`).waitFor();
const says = (page: Page, verdict: string) => page.locator(`[data-verdict=${verdict}]`).waitFor();
const commandsOf = (page: Page, step: string) => page.locator(`[data-step=${step}] code`).allTextContents();

function sh(command: string, member?: EnsembleMember): Promise<string> {
  const env = {
    PATH: `${root}/server/bin:${process.env['PATH']}`,
    ZOO_LOG_DIR: home,
    ZOO_CFG: member?.configFile,
  };
  return runToEnd('sh', ['-c', command], { cwd: home, env });
}

async function runStep(page: Page, step: string): Promise<string> {
  const commands = await commandsOf(page, step);
  expect(commands).not.toEqual([]);
  let output = '';
  for (const command of commands) output = await sh(command);
  return output;
}

/** Waits until the console has seen the last write on every member, and returns its zxid. */
const seenZxid = () =>
  until('the console has seen the last write', async () => {
    const zxids = new Set(await Promise.all(ensemble.members.map((member) => member.zxid())));
    if (zxids.size > 1 || zxids.has(null)) return undefined;
    const zxid = formatZxid([...zxids][0]!);
    const { members } = await read<RecoveryResponse>('recovery');
    return members.every((one) => one.lastServed?.zxid === zxid && one.dataDir !== null) ? zxid : undefined;
  });

test('the guided recovery repairs a member, notices an empty ensemble, and rebuilds it', async () => {
  const [first, second, third] = ensemble.members as [EnsembleMember, EnsembleMember, EnsembleMember];
  const { page, faults } = await openPage(await sharedBrowser(), {}, [/ERR_|Failed to load resource/]);
  await seenZxid();

  await page.goto(`${running.url}/c/main/members`);
  await page.getByText('3 of 3 up').waitFor();
  expect(await page.getByText('Guided recovery').count()).toBe(0);
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: 'Guided recovery' }).click();
  await says(page, 'healthy');
  expect(await page.locator('[data-step]').count()).toBe(0);
  await page.getByRole('button', { name: 'Rebuild the ensemble' }).click();
  await reaches(page, 'stopAll', 'waiting');
  await first.kill();
  await page.goto(`${running.url}/c/main/overview`);
  await page.locator('[data-verdict]').getByRole('link', { name: 'Guided recovery' }).click();
  await says(page, 'memberFailing');
  await reaches(page, 'others', 'done');
  await reaches(page, 'stop', 'done');
  await reaches(page, 'start', 'waiting');
  expect(await commandsOf(page, 'compare')).toEqual([]);
  await runStep(page, 'backup');
  await runStep(page, 'setAside');
  await sh((await commandsOf(page, 'start'))[0]!, first);
  await reaches(page, 'start', 'done');
  await runStep(page, 'verify');
  const [stopFirst] = await commandsOf(page, 'stop');

  const zxid = await seenZxid();
  await Promise.all([second.kill(), third.kill()]);
  await says(page, 'noQuorum');
  await reaches(page, 'stopAll', 'waiting');
  await page.getByText('Two empty members can elect a leader without the data.').waitFor();
  await sh(stopFirst!, first);
  await reaches(page, 'stopAll', 'done');

  // The classic mistake: starting two members with empty data folders.
  await Promise.all([second, third].map((member) => member.wipe().then(() => member.start())));
  await says(page, 'empty');
  await reaches(page, 'startAll', 'failed');
  await expect.poll(problemKinds, { timeout: 60_000 }).toContain('dataLost');
  await Promise.all([second.kill(), third.kill()]);
  await reaches(page, 'stopAll', 'done');

  const address = page.url();
  await page.goto('about:blank');
  await running.killAndRestart();
  await page.goto(address);
  await says(page, 'afterLoss');
  await page.getByRole('row').filter({ hasText: first.address }).getByText(zxid, { exact: true }).waitFor();
  // No member has answered since the console started, and they keep their names.
  await page.getByRole('row').filter({ hasText: first.address }).getByText('zk1', { exact: true }).waitFor();
  const out = path.join(home, 'out');
  await page.getByLabel('Output folder').fill(out);
  await page
    .locator('[data-step=install] code')
    .filter({ hasText: `${out}/3` })
    .waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await runStep(page, 'backup');
  await runStep(page, 'inspect');
  await reaches(page, 'build', 'unseen');
  await runStep(page, 'build');
  await runStep(page, 'install');
  await reaches(page, 'startAll', 'waiting');
  const starts = await commandsOf(page, 'startAll');
  await Promise.all(starts.map((command, index) => sh(command, ensemble.members[index])));
  await says(page, 'recovered');
  for (const step of ['stopAll', 'build', 'startAll']) await reaches(page, step, 'done');
  await runStep(page, 'verify');

  expect((await ensemble.client().getChildren('/app')).value.children).toHaveLength(20);
  const kept = (await readdir(first.dataDir)).flatMap((name) => /^version-2\.\D*/.exec(name) ?? []);
  expect(kept.sort()).toEqual(['version-2.', 'version-2.', 'version-2.copy-', 'version-2.copy-']);
  expect(await problemKinds()).not.toContain('dataLost');
  expect(faults).toEqual([]);
});
