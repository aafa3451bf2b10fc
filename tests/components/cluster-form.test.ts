import { expect, test } from 'vitest';
import {
  defaultLabel,
  draftOf,
  emptyDraft,
  clusterRequestOf,
  withMembers,
} from '@/components/settings/form/draft';
import { draftErrors, serverErrors } from '@/components/settings/form/field-errors';
import {
  causeOf,
  connectionFindingsOf,
  needsAttention,
  summaryOf,
} from '@/components/settings/form/test-outcome';
import { ApiError } from '@/lib/api/errors';
import { clusterRequest, connectionTestResponse, type ManagedCluster } from '@/lib/api/managed-clusters';
import { parsed } from '@/lib/services/http';
import * as certificates from '../support/tls-certificates';

const entry = {
  id: 'orders',
  label: 'Orders',
  connect: 'zk1:2181,zk2:2181/app',
  color: 'teal',
  labels: { env: 'prod', team: 'a, b' },
  production: true,
  readOnly: true,
  requireReason: true,
  tls: { ca: certificates.caPem, cert: certificates.memberPem, servername: 'zk' },
  auth: [{ scheme: 'custom' }, { scheme: 'digest' }],
  sasl: { username: 'console' },
  ssh: { jump: 'ops@bastion:22', hostKey: 'ssh-ed25519 AAAAC3' },
  sessionTimeoutMs: 8_000,
  juteMaxBuffer: 2_000_000,
  adminServer: false,
  metricsProvider: 'http://{host}:7001/metrics',
  latencyProbe: false,
  writeProbe: true,
  memberCriticalAfterSeconds: 0,
  history: { recorder: false, days: 7, bytes: 100_000_000, restore: { hours: 2, bytes: 2 ** 30 } },
} satisfies Partial<ManagedCluster>;
const storedSecrets = ['auth.0.secret', 'auth.1.secret', 'sasl.secret', 'tls.key', 'ssh.key'];
const draft = draftOf({ ...entry, source: 'form', storedSecrets, inactive: null, yaml: '' });

test('saving an unchanged form keeps every key that the API accepts', () => {
  expect(Object.keys(entry).sort()).toEqual(Object.keys(clusterRequest.shape).sort());
  expect(draftErrors(draft, storedSecrets)).toEqual({});
  expect(clusterRequest.parse(clusterRequestOf(draft))).toEqual(entry);
});

test.each(['15', '1 GiB', '-5'])('the history limit %j is refused with its range', (text) => {
  expect(draftErrors({ ...draft, 'history.bytes': text }, storedSecrets)).toEqual({
    'history.bytes': { kind: 'range', value: '16–1073741824' },
  });
});

test('the fields of a switch that is off are not sent', () => {
  const request = clusterRequestOf({ ...draft, 'sasl.secret': 'typed', sasl: false, tls: false, ssh: false });
  expect([request.sasl, request.tls, request.ssh]).toEqual([undefined, undefined, undefined]);
});

test('a connection string alone is valid, and gives the cluster its label', () => {
  const pasted = {
    ...emptyDraft,
    connect: 'zookeeper.connect=zk1.example.org:2181,zk2.example.org:2181/kafka',
  };
  expect(draftErrors(pasted, [])).toEqual({});
  expect(clusterRequest.parse(clusterRequestOf(pasted)).label).toBe('zk1.example.org/kafka');
});

test.each([
  ['zk1', [], 'zk1'],
  ['127.0.0.1', [], '127.0.0.1:2181'],
  ['[::1]:2182', [], '[::1]:2182'],
  ['zk1/app', ['zk1/app', 'zk1/app (2)'], 'zk1/app (3)'],
  [`${'a'.repeat(100)}:1`, ['a'.repeat(60)], `${'a'.repeat(56)} (2)`],
  ['a:b', [], undefined],
])('the default name of %s beside %j is %s', (connect, taken, expected) => {
  expect(defaultLabel({ ...emptyDraft, connect }, taken)).toBe(expected);
});

test('a server on a jump host is named after that host', () => {
  const far = { ...emptyDraft, connect: 'localhost', ssh: true, 'ssh.jump': 'ops@bastion:22' };
  expect(defaultLabel(far, [])).toBe('bastion:2181');
});

test('offered members are added before the chroot of a pasted line', () => {
  expect(withMembers('zookeeper.connect=a/kafka # prod', ['b:2182'])).toBe('a:2181,b:2182/kafka');
});

test.each([
  ['a b c:x', 'member', 'a b c:x'],
  ['a:2888:3888', 'peerPorts', 'a:2888:3888'],
  ['fe80::1', 'ipv6', 'fe80::1'],
  ['a:70000', 'port', 'a:70000'],
  ['a/x/../y', 'chroot', '/x/../y'],
  ['a:1/x,b:2/y', 'chrootOnce', 'a:1,b:2/x'],
  ['zookeeper.connect=a:1/x y', 'chrootSpaces', '', 'a:1/x'],
  [Array.from({ length: 101 }, (_, index) => `m${index}`).join(), 'tooMany', '101'],
  ['a,a:2181', 'twice', 'a:2181'],
  ['zookeeper://ann:s3cret@a:1', 'password', '', 'a:1'],
  ['kafka-topics.sh --bootstrap-server a:9092', 'brokers', ''],
  ['nacos://a:8848', 'scheme', 'nacos://', 'a:8848'],
  ['/app', 'other', ''],
])('the error in %.40s has its own text in the catalogue', (connect, kind, value, suggestion = undefined) => {
  expect(draftErrors({ ...emptyDraft, connect }, [])).toEqual({
    connect: { kind: `connect.${kind}`, value, suggestion },
  });
});

test('an incomplete digest credential is an error, even if a secret is stored', () => {
  const errorsWith = (user: string, secret: string) =>
    Object.keys(
      draftErrors({ ...emptyDraft, connect: 'zk', auth: [{ scheme: 'digest', user, secret }] }, [
        'auth.0.secret',
      ]),
    );
  expect([errorsWith('ann', ''), errorsWith('', 'pw'), errorsWith('', '')]).toEqual([
    ['auth.0.secret'],
    ['auth.0.user'],
    [],
  ]);
});

test('server errors appear at their fields', () => {
  const wrong = {
    id: 'Not valid',
    'tls.ca': '/etc/ca.pem',
    sessionTimeoutMs: '1',
    labels: [['a b', 'c']],
  } as const;
  let error: unknown;
  try {
    parsed(clusterRequest, clusterRequestOf({ ...draft, ...wrong }), 'body');
  } catch (thrown) {
    error = thrown;
  }
  expect(Object.keys(serverErrors(error) ?? {}).sort()).toEqual(Object.keys(wrong).sort());
  expect(Object.values(serverErrors(error)!).filter(({ detail }) => detail !== undefined)).toEqual([]);
  expect(serverErrors(new ApiError('BAD_REQUEST', '', { faults: ['ssh: needs a key'] }))).toBeNull();
});

function testResult(warned: Record<string, string | null>, warnings: object[] = []) {
  const steps = Object.entries(warned).map(([step, fix]) => ({
    step,
    status: 'warning',
    ms: null,
    message: null,
    fix,
  }));
  const members = ['a', 'b'].map((member) => ({ member, ok: true, steps, version: null, role: null }));
  return connectionTestResponse.parse({
    ok: true,
    members,
    warnings,
    otherMembers: [],
    suggestedConnect: null,
    hostKey: null,
  });
}

test('a missing chroot, a login warning or mismatched addresses need attention before saving', () => {
  const results = [
    testResult({ session: null }),
    testResult({ login: null }),
    testResult({}, [{ en: 'a', zh: 'a' }]),
    testResult({ mntr: 'line' }),
  ];
  expect(results.map(summaryOf)).toEqual(['chroot', 'login', 'mismatch', 'all']);
  expect(results.map(needsAttention)).toEqual([true, true, true, false]);
});

test('advice on four-letter words is never the cause of a failure', () => {
  expect(causeOf(testResult({ mntr: 'line', conf: 'line' }))).toBeUndefined();
  expect(causeOf(testResult({ mntr: 'line', session: null }))!.steps[0]!.step).toBe('session');
});

test('a line of zoo.cfg is shown once for all steps and members that need it', () => {
  const findings = connectionFindingsOf(
    testResult({ session: null, login: null, mntr: 'line', conf: 'line' }),
  );
  expect(
    findings.map(({ steps, members }) => `${steps.map(({ step }) => step).join()} ${members.join()}`),
  ).toEqual(['session a,b', 'login a,b', 'mntr,conf a,b']);
});
