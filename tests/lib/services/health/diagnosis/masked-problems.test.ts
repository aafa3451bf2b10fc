import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { problemWithinMasks } from '@/lib/services/health/diagnosis/masked-problems';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { rulesWith } from '../../../../support/people';

let host: ServicesHost;
beforeAll(() => {
  const masked = [{ clusters: ['main'], paths: ['/kafka/brokers/ids/*', '/app/dsn'] }];
  host = startServices([cluster('main', [1])], undefined, rulesWith([], { masked }));
});
afterAll(() => host.stop());

const stored = (kind: string, path: string, words: Record<string, string>) =>
  ({
    kind,
    tone: 'warn',
    member: null,
    since: 1,
    value: 1,
    against: null,
    isCertain: true,
    paths: [path],
    origin: { place: { path, count: 0, watches: null }, client: null },
    words,
  }) as Problem;
const quoting = Object.fromEntries(
  ['en', 'zh', 'nextEn', 'nextZh', 'stepEn', 'stepZh', 'command'].map((name) => [name, 'at "inner-host"']),
);
const verdict = { subject: 'Broker 1', verdictEn: 'is unreachable', verdictZh: '无法连接' };

test.each([
  ['/kafka/brokers/ids/1', verdict, 'Broker 1 is unreachable'],
  ['/kafka/brokers', {}, 'A problem was found in partly masked znodes'],
])('a past problem of %s keeps no part of a masked value', (path, more, sentence) => {
  const shown = problemWithinMasks('main', stored('kafka', path, { ...quoting, ...more }));
  expect([JSON.stringify(shown).includes('inner-host'), shown.words!['en']]).toEqual([false, sentence]);
});

test('a past problem of a check loses its quote', () => {
  const shown = problemWithinMasks('main', stored('check', '/app/dsn', { en: '/app/dsn is "x"', zh: '"x"' }));
  expect(shown.words).toEqual({ en: '/app/dsn is "…"', zh: '"…"' });
});

test.each([
  ['main', 'kafka', '/kafka/brokers/topics/orders'],
  ['other', 'kafka', '/kafka/brokers/ids/1'],
  ['main', 'check', '/app/state'],
])('a problem beside a mask stays whole: %s %s %s', (id, kind, path) => {
  const problem = stored(kind, path, quoting);
  expect(problemWithinMasks(id, problem)).toEqual(problem);
});
