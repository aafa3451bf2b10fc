import { expect, test } from 'vitest';
import { valueMismatch } from '@/lib/data/checks/value';
import { postableAlert, silencedLabels } from '@/lib/services/health/alerts/alertmanager-labels';
import type { ClusterSilence } from '@/lib/services/health/alerts/silences';
import { providerName } from '../../../base/secrets/samples';

test('an alert for Alertmanager has no secret, and its silence still matches it', () => {
  const target = `/dubbo/shop.Orders/providers/${providerName.replaceAll('§', 'Zq7x')}`;
  const subject = { cluster: 'main', kind: 'stuckLock', member: null, target } as const;
  const text = `ann requested approval: delete ${target}. Reason: password=Zq7x has leaked.`;
  const link = `http://console/c/main/tree?path=${encodeURIComponent(target)}`;
  const alert = postableAlert(
    { ...subject, tone: 'warn', since: 0, text, link },
    { label: 'Main', labels: {} },
    'one',
  );
  expect(JSON.stringify(alert)).not.toContain('Zq7x');
  expect(alert.annotations['description']).toContain('password=… has leaked');
  expect(alert.generatorURL).toMatch(/^[!-~]+$/);
  expect(silencedLabels(subject as ClusterSilence, 'one')['target']).toBe(alert.labels['target']);
});

test.each([
  ['/db/password', 'Zq7x', { is: 'Ka9w' }],
  ['/db/password', 'Zq7x', { isNot: 'Zq7x' }],
  ['/db/password', 'Zq7x', { contains: 'Ka9w' }],
  ['/db/url', `redis://:${'Zq7x'.repeat(30)}@cache`, { is: 'redis://:Ka9w@cache' }],
  ['/db', '{"token":"Zq7x"}', { json: '$.token', is: 'Ka9w' }],
  ['/db', '[{"name":"token","value":"Zq7x"}]', { json: '$[0].value', is: 'Ka9w' }],
])('a check of %s quotes neither the secret in %s nor the expected one', (path, value, expected) => {
  expect(valueMismatch(path, value, expected)?.en).toMatch(/^(?!.*(?:Zq7x|Ka9w)).*…/);
});
