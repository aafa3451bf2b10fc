import { expect, test } from 'vitest';
import { defaultLabel, draftOf, emptyDraft, requestOf } from '@/components/settings/form/draft';
import { draftErrors, serverErrors } from '@/components/settings/form/field-errors';
import { findingsOf, needsAttention, summaryOf } from '@/components/settings/form/test-outcome';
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
} satisfies Partial<ManagedCluster>;
const storedSecrets = ['auth.0.secret', 'auth.1.secret', 'sasl.secret', 'tls.key', 'ssh.key'];
const draft = draftOf({ ...entry, source: 'form', storedSecrets, inactive: null, yaml: '' });

test('saving an unchanged form keeps every key that the API accepts', () => {
  expect(Object.keys(entry).sort()).toEqual(Object.keys(clusterRequest.shape).sort());
  expect(draftErrors(draft, storedSecrets)).toEqual({});
  expect(clusterRequest.parse(requestOf(draft))).toEqual(entry);
});

test('the fields of a switch that is off are not sent', () => {
  const request = requestOf({ ...draft, 'sasl.secret': 'typed', sasl: false, tls: false, ssh: false });
  expect([request.sasl, request.tls, request.ssh]).toEqual([undefined, undefined, undefined]);
});

test('a connection string alone is valid, and gives the cluster its label', () => {
  const pasted = {
    ...emptyDraft,
    connect: 'zookeeper.connect=zk1.example.org:2181,zk2.example.org:2181/kafka',
  };
  expect(draftErrors(pasted, [])).toEqual({});
  expect(clusterRequest.parse(requestOf(pasted)).label).toBe('zk1.example.org/kafka');
  expect(['[::1]:2182', `${'a'.repeat(100)}:1`, 'a:b'].map(defaultLabel)).toEqual([
    '[::1]:2182',
    'a'.repeat(60),
    undefined,
  ]);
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
    parsed(clusterRequest, requestOf({ ...draft, ...wrong }), 'body');
  } catch (thrown) {
    error = thrown;
  }
  expect(Object.keys(serverErrors(error) ?? {}).sort()).toEqual(Object.keys(wrong).sort());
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

test('a line of zoo.cfg is shown once for all steps and members that need it', () => {
  const findings = findingsOf(testResult({ session: null, login: null, mntr: 'line', conf: 'line' }));
  expect(
    findings.map(({ steps, members }) => `${steps.map(({ step }) => step).join()} ${members.join()}`),
  ).toEqual(['session a,b', 'login a,b', 'mntr,conf a,b']);
});
