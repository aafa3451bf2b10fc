import { expect, test } from 'vitest';
import { draftOf, clusterRequestOf } from '@/components/settings/form/draft';
import { clusterRequest, managedCluster } from '@/lib/api/managed-clusters';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { resolveConfig } from '@/lib/config/resolve';
import { parseOptions } from '@/lib/launch/options';

function connected(args: readonly string[], env: Record<string, string> = {}) {
  const options = parseOptions(['--connect', 'zk1:2181', ...args], '0.0.0', {
    checkout: true,
    start: 'zoodeck',
  });
  const inputs = { options, env, file: null, readText: () => '', absolutePath: (path: string) => path };
  return resolveConfig(inputs).settings.clusters[0]!;
}

test('a cluster from --connect takes its settings from the flag, or else from the variable', () => {
  const env = { ZOODECK_CLUSTER_SETTINGS: 'history: {days: 7}' };
  expect(connected([], env).history).toEqual({ ...defaultHistorySettings, days: 7 });
  expect(
    connected(['--cluster-settings', '{history: {recorder: false}, memberCriticalAfterSeconds: 0}'], env),
  ).toMatchObject({
    history: { ...defaultHistorySettings, recorder: false },
    memberCriticalAfterSeconds: 0,
  });
});

test.each([
  ['{history', /--cluster-settings.*must be YAML/],
  ['history: {days: 0}', /history\.days/],
  ['histroy: {}', /histroy/],
])('the flag refuses %s', (text, message) => {
  expect(() => connected(['--cluster-settings', text])).toThrow(message);
});

test.each([
  { quorum: ['127.0.0.1:2888'] },
  { auditLogs: ['audit.log'] },
  { tls: { ca: 'ca.pem' } },
  { sasl: { username: 'a', secretEnv: 'A' } },
  { kerberos: {} },
])('the form refuses the history %j', (history) => {
  const { error } = clusterRequest.safeParse({ connect: 'zk1:2181', history });
  expect(error?.issues).toMatchObject([{ code: 'unrecognized_keys', path: ['history'] }]);
});

test('editing a cluster in the form keeps these settings', () => {
  const history = { recorder: false, days: 7, bytes: 2 ** 30, restore: { hours: 2, bytes: 2 ** 30 } };
  const tuning = { history, memberCriticalAfterSeconds: 0 };
  const entry = clusterRequest.parse({ id: 'a', label: 'A', color: 'blue', connect: 'zk1:2181', ...tuning });
  const cluster = managedCluster.parse({
    ...entry,
    source: 'form',
    storedSecrets: [],
    inactive: null,
    yaml: null,
  });
  expect(clusterRequestOf(draftOf(cluster))).toMatchObject(tuning);
});
