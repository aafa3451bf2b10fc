import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { pagePaths } from '@/lib/queries/paths';
import { startApacheEnsemble, type Ensemble } from '../support/ensemble';
import { startMember } from '../support/member';
import { otherClient } from '../support/other-client';
import { axeFaults } from './axe';
import { setStage, type Stage } from './scene';

let ensemble: Ensemble;
let stage: Stage;
let holder: ZooKeeperClient;
let lock: string;
beforeAll(async () => {
  const starting = startMember('apache', { isStock: true });
  ensemble = await startApacheEnsemble(2);
  const stock = await starting;
  const [listed, unlisted] = ensemble.members;
  holder = otherClient(unlisted!.port, 30_000);
  await holder.create('/nightly', null, openAcl, 'persistent');
  await holder.create('/nightly/lock-', null, openAcl, 'ephemeralSequential');
  await holder.getData('/nightly', true);
  lock = '/nightly/lock-0000000000';
  const config = `clusters:\n  - { id: part, connect: "${listed!.address}" }\n  - { id: stock, connect: "${stock.address}" }\n`;
  stage = await setStage([stock], { config });
});
afterAll(async () => {
  await holder?.close();
  await stage?.stop();
  await ensemble?.stop();
});

test('no page calls a client of an unlisted member disconnected', async () => {
  const { page, faults, close } = await stage.open();
  const session = formatSessionId(holder.getSessionId().readBigInt64BE());
  const pages = [
    [
      pagePaths.sessions('part', { id: session }),
      'The client may be connected to a member that was not read.',
    ],
    [pagePaths.client('part', { session }), 'This session is open.'],
    [pagePaths.tree('part', lock), 'connection unknown'],
    [`${pagePaths.sessions('part')}?view=watches`, 'No data watches on the members that were read'],
    [pagePaths.locks('part'), '/nightly'],
  ] as const;
  for (const [path, text] of pages) {
    await page.goto(`${stage.console.url}${path}`);
    if (path.includes('/tree?')) await page.getByRole('button', { name: 'Show owner' }).click();
    await page.getByText(text).first().waitFor();
    await page.getByText('The connection string does not list every member').waitFor();
    expect(await page.getByRole('main').innerText()).not.toMatch(/not connected|0 watched/i);
  }
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Release lock /nightly' }).click();
  await page.getByRole('dialog').getByText('two clients may work at the same time').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('with only srvr, watches are unknown instead of zero', async () => {
  const { page, faults, close } = await stage.open();
  await page.goto(`${stage.console.url}${pagePaths.sessions('stock')}?view=watches`);
  await page.getByText('To list the watches, allow the four-letter word').waitFor();
  expect(await page.getByRole('main').innerText()).not.toMatch(/0 watches|No data watches/);
  expect(faults).toEqual([]);
  await close();
});
