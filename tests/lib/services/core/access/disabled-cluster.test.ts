import { beforeAll, expect, test } from 'vitest';
import type { AlertTarget } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { listedClusters } from '@/lib/config/listed-clusters';
import { setConfiguredSettings, setFormClusters } from '@/lib/config/live-settings';
import { Secret } from '@/lib/config/secret';
import { ensembleRegistry } from '@/lib/services/core/databases/ensembles';
import { startRecognizing } from '@/lib/services/core/identity/recognize';
import { loadFormClusters } from '@/lib/services/entry/managed-clusters/activation';
import { bypassesByName } from '@/lib/services/entry/managed-clusters/duplicates';
import { listManagedClusters } from '@/lib/services/entry/managed-clusters/views';
import { activeTargets } from '@/lib/services/health/alerts/targets';
import { removalTest } from '@/lib/services/health/storage/removed-clusters';
import { cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { askRoute, routes } from '../../../../support/routes';
import { serviceScene } from '../../../../support/service-scene';
import { sendTo } from '../../../../support/terminal';

/** `prod` lacks a secret from its first start. `app` is a second entry for its members. */

const scene = serviceScene(
  'disabled-cluster',
  (port) => [cluster('app', [port], { chroot: '/app' })],
  rulesWith(
    [
      { name: 'team', who: ['user:ann'], can: ['edit'] },
      { name: 'auditors', who: ['user:ann'], on: { clusters: ['app'] }, can: ['audit'] },
      { name: 'scrapers', who: ['user:prometheus'], on: { clusters: ['prod'] }, can: ['metrics'] },
    ],
    {
      masked: [{ clusters: ['prod'], paths: ['/app/secret'] }],
      approval: [{ clusters: ['prod'], paths: ['/app/locked'] }],
    },
  ),
);
const headers = asUser('ann');
const missing = [{ source: 'zoodeck.yaml', field: 'sasl.secretFile', message: 'word is empty' }];

function setDisabled(isDisabled: boolean) {
  const { settings } = consoleHost();
  const app = settings.clusters[0]!;
  const prod = { ...app, id: 'prod', chroot: '' };
  return setConfiguredSettings({
    ...settings,
    clusters: isDisabled ? [app] : [app, prod],
    disabledClusters: isDisabled ? [{ cluster: prod, missing }] : [],
  });
}

const get = (id: string, user: string) =>
  askRoute(
    routes.find((route) => route.id === `GET ${id}`)!,
    { headers: asUser(user), params: {}, query: '' },
  );

beforeAll(async () => {
  await plant(scene.client, { '/app/secret': 'hunter2', '/app/locked': '', '/only-prod': '' });
  await setDisabled(true);
  await loadFormClusters();
  await startRecognizing();
});

async function expectProtected(): Promise<void> {
  const send = sendTo('app', headers);
  expect(await send('node', { query: { path: '/secret' } })).toMatchObject({ dataOmitted: 'masked' });
  const body = { path: '/locked', data: '', version: 0 };
  await expect(send('data', { method: 'PUT', body })).rejects.toMatchObject({ code: 'APPROVAL_REQUIRED' });
  const audit = await get('audit', 'ann');
  expect([audit.status, audit.text.includes('only-prod')]).toEqual([200, false]);
  expect(removalTest()('prod')).toBe(false);
}

test('a disabled cluster keeps its protections and its history, also if it has never connected', async () => {
  await setDisabled(true);
  await expectProtected();
  await setDisabled(false);
  const send = sendTo('prod', headers);
  await send('data', { method: 'PUT', body: { path: '/only-prod', data: 'AA==', version: 0 } });
  await setDisabled(true);
  await expect(send('node', { query: { path: '/' } })).rejects.toMatchObject({ code: 'UNKNOWN_CLUSTER' });
  await expectProtected();
  await setDisabled(false);
  expect(await send('changes', { query: { path: '/only-prod' } })).toMatchObject({
    changes: [{ path: '/only-prod' }],
  });
  expect(ensembleRegistry().ensembles.map(({ key }) => key)).toEqual(['app', 'prod']);
});

test('an entry from the form gets neither its id nor its members', async () => {
  await setDisabled(true);
  const form = { ...listedClusters(consoleHost().settings)[1]!, source: 'form' as const };
  expect((await setFormClusters([form])).added).toEqual([]);
  expect(bypassesByName({ ...form, id: 'other', chroot: '/only-prod' })).toBe(true);
});

test('Settings and the metrics report it until it returns', async () => {
  const line = 'zoodeck_cluster_disabled{cluster="prod",reason="secretMissing"} 1';
  await setDisabled(true);
  expect(listManagedClusters().clusters[1]).toMatchObject({
    inactive: 'secretMissing',
    missing: ['zoodeck.yaml: sasl.secretFile: word is empty'],
  });
  expect((await get('metrics', 'prometheus')).text).toContain(line);
  await setDisabled(false);
  const { status, text } = await get('metrics', 'prometheus');
  expect([status, text.includes(line)]).toEqual([200, false]);
});

test('neither its alerts nor its routes take it for a removed cluster', async () => {
  await setDisabled(true);
  await expect(sendTo('prod', headers)('node', { query: { path: '/' } })).rejects.toThrow('is disabled');
  const target = { type: 'webhook', url: new Secret('http://127.0.0.1:1'), clusters: null } as AlertTarget;
  await setConfiguredSettings({ ...consoleHost().settings, alerts: [target] });
  expect(activeTargets()[0]!.delivery.covers('prod')).toBe(true);
});
