import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { parseConfigFile } from '@/lib/config/file';
import type { HistorySettings } from '@/lib/config/history-schema';
import { resolveConfig } from '@/lib/config/resolve';
import * as certificates from '../../support/tls-certificates';

/** The `history` settings of a cluster: how its recorder connects to the leader and how long it keeps changes. */

const files: Readonly<Record<string, string>> = {
  'ca.pem': certificates.caPem,
  'client.pem': certificates.clientPem,
  'client.key': certificates.clientKey,
  'damaged.pem': '-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----\n',
};

function historyIn(history: string): HistorySettings {
  const text = `clusters: [{ id: a, connect: zk1${history === '' ? '' : `, history: ${history}`} }]`;
  const { settings } = resolveConfig({
    options: {},
    env: { PEER: 'hunter2' },
    file: { name: 'zoodeck.yaml', content: parseConfigFile('zoodeck.yaml', text) },
    readText: (name) => files[name]!,
    absolutePath: (name, from) => `/${from}/${name}`,
  });
  return settings.clusters[0]!.history;
}

test('leaves the recorder setting to the UI and uses the default limits if history is unset', () => {
  expect(historyIn('')).toMatchObject({ recorder: null, days: 30, bytes: 2 ** 31, tls: null });
});

test('reads addresses, credentials and audit logs, and does not print secrets', () => {
  const history = historyIn(
    `{ recorder: true, days: 7, quorum: ['zk1:2888', '[::1]:2888'], tls: { ca: ca.pem, cert: client.pem, key: client.key },
         sasl: { username: learner, secretEnv: PEER }, subtrees: [/app], auditLogs: [logs/audit*.log] }`,
  );
  expect(history).toMatchObject({
    recorder: true,
    days: 7,
    quorum: [
      { host: 'zk1', port: 2888 },
      { host: '::1', port: 2888 },
    ],
    subtrees: ['/app'],
    auditLogs: ['/file/logs/audit*.log'],
  });
  expect(history.tls!.key!.reveal()).toContain('PRIVATE KEY');
  expect(history.sasl!.password.reveal()).toBe('hunter2');
  expect(inspect(history, { depth: 9 })).not.toMatch(/hunter2|PRIVATE KEY/);
});

test.each([
  [
    '{ quorum: [zk1] }',
    'clusters[0].history.quorum[0]: must be the address at which members reach the leader',
  ],
  ['{ bytes: 1000 }', 'clusters[0].history.bytes: must be at least 16777216'],
  ['{ subtrees: [app] }', 'clusters[0].history.subtrees[0]: must be the path of a znode'],
  ['{ tls: { ca: ca.pem, cert: client.pem } }', 'clusters[0].history.tls: must have both cert and key'],
  ['{ tls: { ca: damaged.pem } }', 'clusters[0].history.tls: cannot be used'],
  ['{ recorder: maybe }', 'clusters[0].history.recorder: must be true or false'],
])('rejects %s at startup', (history, fault) => {
  expect(() => historyIn(history)).toThrow(fault);
});
