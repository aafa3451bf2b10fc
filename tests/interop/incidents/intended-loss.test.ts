import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as audit from '@/app/api/audit/route';
import * as loss from '@/app/api/clusters/[cluster]/acknowledged-loss/route';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import * as timeline from '@/app/api/clusters/[cluster]/timeline/route';
import type { OverviewResponse } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';
import { openAcl } from '@/lib/protocol/data';
import { allConditions } from '@/lib/services/health/alerts/conditions';
import { connectTo } from '../../support/connect';
import { callRoute, cluster, startServices } from '../../support/console-host';
import { startMember } from '../../support/member';
import { asUser, loginWith } from '../../support/people';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';

/** A developer wipes a test server on purpose, twice. */

const access = loginWith([
  { name: 'operators', who: ['user:op'], can: ['all'] },
  { name: 'editors', who: ['user:ed'], can: ['read', 'edit'] },
]);
const headers = asUser('op');
const view = async () => (await callRoute(overview.GET, 'GET', 'test', { headers })).body as OverviewResponse;

const lossWhen = (
  what: string,
  isReady: (problem: Problem, all: OverviewResponse) => boolean,
): Promise<Problem> =>
  until(what, async () => {
    const all = await view();
    return [...all.problems, ...all.notes].find((one) => one.kind === 'dataLost' && isReady(one, all));
  });

const acknowledge = (lossAt: number, user = 'op') =>
  callRoute(loss.PUT, 'PUT', 'test', { headers: asUser(user), body: { lossAt } });

async function write(port: number, count: number): Promise<void> {
  const client = connectTo(port);
  const create = () => client.create('/order-', null, openAcl, 'persistentSequential');
  await Promise.all(Array.from({ length: count }, create));
  await client.close();
}

test('an acknowledged loss is a note, also after a restart, until that is undone or more is lost', async () => {
  let member = await startMember('zoodeck');
  onTestFinished(() => member.stop());
  const { port } = member;
  const wipe = async (): Promise<void> => {
    await member.stop();
    member = await startMember('zoodeck', { port });
  };
  const home = await tempDir('intended-loss');
  onTestFinished(() => removeDir(home));
  const settings = cluster('test', [port], { readOnly: true, sessionTimeoutMs: 4_000 });
  await write(port, 50);
  let host = startServices([settings], undefined, access);
  onTestFinished(() => host.stop());
  const alerted = () => allConditions(settings).filter(({ kind }) => kind === 'dataLost');
  await until('the console has a session', async () => (await view()).cost.sessions > 0 || undefined);
  expect((await acknowledge(1)).body.error!.code).toBe('UNKNOWN_LOSS');

  await wipe();
  const first = await lossWhen('it is reported', () => true);
  expect(first).toMatchObject({ tone: 'danger', words: { refuses: 'yes' } });
  const lossAt = Number(first.words!['lossAt']);
  expect((await acknowledge(lossAt, 'ed')).status).toBe(403);
  expect(alerted()).toHaveLength(1);
  expect((await acknowledge(lossAt)).body).toEqual({ isAcknowledged: true });
  expect(alerted()).toEqual([]);

  await write(port, 100);
  const passed = await lossWhen(
    'the zxid has passed the old one, and the session has noticed the loss',
    ({ words }, { setBack }) => words?.['refuses'] === 'no' && setBack !== null,
  );
  expect(passed).toMatchObject({ tone: 'note', words: { intended: 'yes' } });
  const keptAs = path.join(home, 'data');
  await host.stop({ keptAs });
  host = startServices([settings], keptAs, access);
  expect(await lossWhen('it is still known', () => true)).toMatchObject({ tone: 'note' });

  expect((await callRoute(loss.DELETE, 'DELETE', 'test', { headers })).body).toEqual({
    isAcknowledged: false,
  });
  const reopened = await lossWhen('it is a problem again', ({ tone }) => tone === 'danger');
  expect((await acknowledge(Number(reopened.words!['lossAt']))).status).toBe(200);

  await wipe();
  await lossWhen('the next loss is reported', ({ tone }) => tone === 'danger');
  expect((await acknowledge(Number(reopened.words!['lossAt']))).status).toBe(409);
  expect(alerted()).toHaveLength(1);

  const { lines } = (await callRoute(audit.GET, 'GET', 'test', { headers, query: { format: 'json' } })).body;
  const audited = (lines as { who: string; details: { route?: string; lossAt?: string } | null }[])
    .filter(({ details }) => details?.lossAt !== undefined)
    .map(({ who, details }) => `${who} ${details!.route}`);
  expect(audited).toEqual(['PUT', 'DELETE', 'PUT'].map((method) => `user:op ${method} acknowledged-loss`));
  const { entries } = (await callRoute(timeline.GET, 'GET', 'test', { headers, query: { range: '1h' } }))
    .body;
  const shown = (entries as { what?: string }[]).flatMap(({ what }) =>
    what?.startsWith('loss') ? what : [],
  );
  expect(shown).toEqual(['lossAcknowledged', 'lossReopened', 'lossAcknowledged']);
});
