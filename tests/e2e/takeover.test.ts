import { mkdirSync, rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import type { ArchiveStatus } from '@/lib/api/archive';
import type { AuditPage } from '@/lib/api/audit';
import type { BackupsResponse } from '@/lib/api/backups';
import type { ChangesResponse } from '@/lib/api/changes';
import type { JobView } from '@/lib/api/jobs';
import type { NewTokenResponse } from '@/lib/api/tokens';
import { digestId } from '@/lib/services/core/acls/digest';
import { closePages, sharedBrowser } from '../support/browser';
import { startConsole } from '../support/console';
import { base64, ConsoleApi, zoodeck } from '../support/console-api';
import { startMember } from '../support/member';
import { otherClient } from '../support/other-client';
import { s3Keys, startSeaweedFs } from '../support/seaweedfs';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { startWebhook } from '../support/webhook';
import { axeFaults } from './axe';
import { overflowOf, screens } from './pages';
import { addUsers, openPageAs, passwordOf } from './people';

const orders = (resource: string): string => `/clusters/orders/${resource}`;

async function loggedIn(url: string): Promise<ConsoleApi> {
  const visitor = new ConsoleApi(url);
  return visitor.withCookie(await visitor.logIn('ann', passwordOf('ann')));
}

/** Adds the cluster `orders` in the form, and stores two edits, a schedule, a token and a plan that waits for approval. */
async function fill(api: ConsoleApi, connect: string): Promise<{ token: string; plan: string }> {
  const auth = [{ scheme: 'digest', secret: 'app:hunter2' }];
  await api.send('POST', '/settings/clusters', { id: 'orders', connect, auth });
  await until('the cluster answers', () => api.get(orders('node?path=/kept')));
  for (const path of ['/kept', '/changed'])
    await api.send('PUT', orders('data'), { path, data: base64('new'), version: 0 });
  const times = { when: 'weekly on sunday at 03:00', timeZone: 'UTC' };
  await api.send('POST', orders('backups'), {
    name: 'weekly',
    paths: ['/kept'],
    ...times,
    destination: 'offsite',
    keep: 5,
  });
  await api.when<BackupsResponse>(orders('backups'), ({ schedules }) => schedules[0]!.last !== null);
  const { text } = await api.send<NewTokenResponse>('POST', '/tokens', {
    name: 'reader',
    days: 90,
    can: ['read'],
  });
  const change = { op: 'create', path: '/guarded', data: null, acl: null };
  const { id } = await api.send<JobView>('POST', orders('jobs'), { kind: 'change', change });
  await api.when<JobView>(orders(`jobs/${id}`), ({ state }) => state === 'planned');
  await api.send('POST', orders(`jobs/${id}`), { without: 'ask' });
  return { token: text, plan: id };
}

test('a new console takes over from a bucket after the old one was killed and its folder deleted', async () => {
  const [s3, member, hook, browser] = await Promise.all([
    startSeaweedFs(),
    startMember('apache'),
    startWebhook(),
    sharedBrowser(),
  ]);
  const client = otherClient(member.port, 30_000);
  onTestFinished(async () => {
    client.close();
    await Promise.all([closePages(), s3.stop(), member.stop(), hook.stop()]);
  });
  const closed = [{ scheme: 'digest', id: digestId('app', 'hunter2'), perms: 31 }];
  await client.create('/kept', Buffer.from('old'), closed, 'persistent');
  await client.create(
    '/changed',
    Buffer.from('old'),
    [{ scheme: 'world', id: 'anyone', perms: 31 }],
    'persistent',
  );
  const env = {
    KEY: zoodeck(['archive-key']),
    ID: s3Keys.admin.accessKeyId,
    SECRET: s3Keys.admin.secretAccessKey,
  };
  const configWith = (masked: string): string => `
login: { users: true }
roles: [{ name: everything, who: ['*'], can: [all] }]
approval: [{ paths: ['/guarded/**'] }]
masked: [${masked}]
manage: true
alerts: [{ type: webhook, url: '${hook.url}' }]
backupDestinations:
  - { name: offsite, endpoint: 'http://127.0.0.1:${s3.port}', bucket: backups, accessKeyId: { secretEnv: ID }, secretAccessKey: { secretEnv: SECRET } }
archive: { destination: offsite, key: { secretEnv: KEY } }
`;
  const first = await startConsole({ config: configWith(''), env });
  onTestFinished(() => first.stop());
  await addUsers(first, { ann: [] });
  const cookie = await new ConsoleApi(first.url).logIn('ann', passwordOf('ann'));
  const before = await loggedIn(first.url);
  const { token, plan } = await fill(before, member.address);
  const filledAt = Date.now();
  const { page } = await openPageAs(browser, first, 'ann');
  await page.goto(`${first.url}/settings/clusters`);
  await page.getByText('Last archive:').waitFor();
  await page.getByRole('button', { name: 'Save archive', disabled: false }).press('Enter');
  await page.getByRole('status').getByText('Archive saved.').waitFor();
  expect(await page.locator(':focus').textContent()).toBe('Save archive');
  await before.when<ArchiveStatus>('/settings/archive', ({ last }) => last!.at >= filledAt);
  await closePages();
  await first.child.kill();
  rmSync(first.dataDir, { recursive: true, force: true, maxRetries: 20 });
  await client.setData('/changed', Buffer.from('later'), -1);

  // Only the archive has the cluster that this rule names.
  const second = await startConsole({
    config: configWith("{ clusters: [orders], paths: ['/secret'] }"),
    env,
  });
  onTestFinished(() => second.stop());
  expect(second.child.output()).toMatch(/restored an archive that is \d.* old/);
  await expect(new ConsoleApi(second.url).withCookie(cookie).get('/clusters')).rejects.toThrow(
    'LOGIN_REQUIRED',
  );
  const reader = new ConsoleApi(second.url).withToken(token);
  const read = () => reader.get<{ data: string }>(orders('node?path=/kept&sync=1'));
  expect((await until('the cluster answers', read)).data).toBe(base64('new'));

  const api = await loggedIn(second.url);
  const undo = async (path: string): Promise<unknown> => {
    const { changes } = await api.get<ChangesResponse>(orders(`changes?path=${path}`));
    return api.send('POST', orders(`changes/${changes.find(({ name }) => name === 'ann')!.id}/undo`));
  };
  await undo('/kept');
  expect((await read()).data).toBe(base64('old'));
  await expect(undo('/changed')).rejects.toThrow(': 409');
  expect(await api.get(orders(`jobs/${plan}`))).toMatchObject({
    state: 'waiting',
    undo: { kept: 'partial' },
  });
  await second.advance(45_000);
  await expect.poll(() => JSON.stringify(hook.take()), { timeout: 60_000 }).toContain('consoleRestored');
  const [schedule] = (await api.get<BackupsResponse>(orders('backups'))).schedules;
  await api.send('POST', orders(`backups/${schedule!.id}`));
  await api.when<BackupsResponse>(orders('backups'), ({ schedules: [one] }) => one!.files.length === 2);
  const { lines } = await api.get<AuditPage>('/audit?format=json&act=archiveRestore');
  expect(lines).toMatchObject([{ who: 'console', details: { isAtStart: true, skipped: [] } }]);
  expect(zoodeck(['audit', 'verify', '--data', second.dataDir])).toContain('none is missing');

  for (const screen of screens) {
    const opened = await openPageAs(browser, second, 'ann', screen);
    await opened.page.goto(`${second.url}/settings/clusters`);
    await opened.page
      .getByText(/The data folder was restored at .* archive of \d{4}-.* old|归档保存于 \d{4}-.*比恢复时间早/)
      .waitFor();
    expect([await axeFaults(opened.page), await overflowOf(opened.page), opened.faults]).toEqual([[], 0, []]);
  }
});

test('a replaced console names its successor, keeps recording, and only a current administrator takes over again', async () => {
  const [home, hook, browser] = await Promise.all([tempDir('takeover'), startWebhook(), sharedBrowser()]);
  onTestFinished(async () => void (await Promise.all([closePages(), hook.stop(), removeDir(home)])));
  mkdirSync(`${home}/zoodeck`);
  const env = { ZOODECK_ARCHIVE_KEY: zoodeck(['archive-key']), ZOODECK_ARCHIVE_FOLDER: home };
  const config = `
login: { users: true }
roles: [{ name: everything, who: ['*'], can: [all] }]
alerts: [{ type: webhook, url: '${hook.url}' }]
backupFolders: ['${home}']
`;
  const backupsAre = (api: ConsoleApi, count: number) =>
    api.when<BackupsResponse>(
      'backups',
      ({ schedules: [one] }) => one!.running === null && one!.files.length === count,
    );
  const first = await startConsole({ config, env });
  onTestFinished(() => first.stop());
  await addUsers(first, { ann: [], bob: [] });
  const old = await loggedIn(first.url);
  await old.send('POST', 'backups', {
    name: 'all',
    paths: ['/'],
    when: 'manually',
    timeZone: 'UTC',
    folder: home,
    keep: 2,
  });
  const schedule = `backups/${(await backupsAre(old, 1)).schedules[0]!.id}`;
  await old.send('POST', '/settings/archive');
  await old.when<ArchiveStatus>('/settings/archive', ({ isSaving }) => !isSaving);
  const second = await startConsole({ config, env: { ...env, ZOODECK_TAKEOVER: '1' } });
  onTestFinished(() => second.stop());
  const next = await loggedIn(second.url);
  await next.send('POST', schedule);
  await backupsAre(next, 2);
  zoodeck(['user', 'remove', 'bob', '--data', second.dataDir]);
  await second.child.stop();
  hook.take();

  await first.advance(120_000);
  await expect
    .poll(() => hook.take())
    .toMatchObject([
      { kind: 'consoleReplaced', text: expect.stringContaining(`:${first.port}: This console is read-only`) },
    ]);
  await expect(old.send('POST', '/tokens', { name: 'late', days: 90, can: ['read'] })).rejects.toThrow(
    'READ_ONLY_CONSOLE',
  );
  await old.when<{ state: string }>('recorder', ({ state }) => state === 'level');
  for (const screen of screens) {
    const { page, faults } = await openPageAs(browser, first, 'ann', screen);
    await page.goto(`${first.url}/c/local/backups`);
    await page
      .getByRole('status')
      .filter({ hasText: `:${second.port}` })
      .getByRole('link')
      .click();
    await page.getByText(/took over at|控制台已于/).waitFor();
    expect([await axeFaults(page), await overflowOf(page), faults]).toEqual([[], 0, []]);
  }
  await first.advance(120_000);
  expect(hook.take()).toEqual([]);

  const removed = (await openPageAs(browser, first, 'bob', {}, [/403/])).page;
  await removed.goto(`${first.url}/c/local/alerts`);
  await removed.locator('[data-problem=consoleReplaced]').waitFor();
  expect(await removed.getByRole('button', { name: 'Silence' }).count()).toBe(0);
  await removed.goto(`${first.url}/c/local/backups`);
  await removed.getByRole('button', { name: 'Back up now', disabled: true }).waitFor();
  await removed.goto(`${first.url}/settings/clusters`);
  await removed.getByRole('button', { name: 'Take over…' }).click();
  await removed.getByRole('alertdialog').getByRole('button', { name: 'Take over' }).click();
  await removed.getByRole('alert').getByText('can run “zoodeck takeover”').waitFor();
  await removed.locator('[role=alertdialog]:focus-within').waitFor();

  const { page } = await openPageAs(browser, first, 'ann');
  const confirm = async (name: string): Promise<void> => {
    await page.getByRole('button', { name: `${name}…` }).press('Enter');
    await page.getByRole('alertdialog').getByRole('button', { name }).press('Enter');
    await page.getByRole('alertdialog').waitFor({ state: 'detached' });
  };
  await page.goto(`${first.url}/settings/clusters`);
  await confirm('Take over');
  await page.locator('button:focus', { hasText: 'Save archive' }).waitFor();
  await page.goto(`${first.url}/c/local/backups`);
  await page.getByText('No backup is deleted until you apply retention').waitFor();
  await confirm('Apply retention');
  expect((await backupsAre(old, 2)).schedules[0]!.heldFiles).toBe(0);
  await first.advance(120_000);
  await expect.poll(() => hook.take()).toMatchObject([{ kind: 'consoleReplaced', status: 'resolved' }]);

  const command = () => zoodeck(['takeover', '--data', second.dataDir]);
  expect(command).toThrow('No console runs in');
  await second.killAndRestart();
  await next.when<ArchiveStatus>('/settings/archive', ({ replacedBy }) => replacedBy !== null);
  expect(command()).toContain('This console has taken over, as generation 3.');
  expect(command()).toContain('nothing was changed');
  const { lines } = await next.get<AuditPage>('/audit?format=json&act=consoleTakeover');
  expect(lines).toMatchObject([{ result: 'done', details: { command: 'takeover' } }]);
});
