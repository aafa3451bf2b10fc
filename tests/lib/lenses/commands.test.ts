import { expect, test } from 'vitest';
import { systemProblems } from '@/lib/services/health/diagnosis/detectors/znodes/systems';
import { problemCommand, problemFigures } from '@/lib/api/problem-figures';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { seenIn } from '../../support/lens-tree';
import { examples, exampleTree } from '../../support/lens-trees/examples';

const trees = examples.flatMap(({ system }) => [
  exampleTree(system, 'healthy'),
  exampleTree(system, 'broken'),
]);
const reports = (await Promise.all(trees.map(seenIn))).flat();
const commands = reports
  .flatMap(({ findings, warnings }) => [...findings, ...warnings])
  .flatMap(({ command }) => command ?? []);

test('a command that deletes, drops or forces something says which data it can lose', () => {
  const destroys = /delete|drop |remove|reinit|unclean|force|format|decommission|patronictl failover/i;
  const found = commands.filter(({ line }) => destroys.test(line));
  expect(new Set(found.map(({ line }) => line)).size).toBeGreaterThan(12);
  expect(found.filter(({ dataLoss }) => dataLoss === null)).toEqual([]);
});

test('no command starts Solr, which could give it the wrong ZooKeeper', () => {
  const away = reports
    .flatMap(({ system, findings }) => (system === 'solr' ? findings : []))
    .filter(({ kind }) => kind.startsWith('node '));
  expect(away).toMatchObject([{ command: null, next: { en: expect.stringContaining('-z or ZK_HOST') } }]);
  expect(commands.filter(({ line }) => line.includes('solr start'))).toEqual([]);
});

const ofRoot = { target: '/', subject: null, application: null, affected: null, paths: [] };

test('a problem’s advice puts the data loss warning before the command', () => {
  const finding = reports.flatMap(({ findings }) => findings).find(({ kind }) => kind === 'offline orders')!;
  const systems = [{ ...finding, ...ofRoot, system: 'kafka', label: 'Kafka', root: '/', since: 0 }];
  const [{ words }] = systemProblems({ systems } as never) as never as [{ words: Record<string, string> }];
  expect(words.nextEn).toMatch(
    /can lose data\. An unclean election can lose messages\.\) kafka-leader-election\.sh .* unclean/,
  );
  expect(words.nextZh).toMatch(/可能丢失数据。.*）kafka-leader-election\.sh/);
});

test('pages get the command and advice separately, and the application name appears once', () => {
  const finding = reports.flatMap(({ findings }) => findings).find(({ kind }) => kind === 'offline orders')!;
  const problemOf = (label: string, is = finding.is) =>
    systemProblems({
      systems: [{ ...finding, ...ofRoot, is, system: 'kafka', label, root: '/k', since: 0 }],
    } as never)[0]!;
  expect(problemFigures(problemOf('Kafka'), 'en').advice).toBe(finding.next.en);
  expect(problemCommand(problemOf('Kafka'), 'zh-CN')).toEqual({
    command: finding.command!.line,
    dataLoss: finding.command!.dataLoss!.zh,
  });
  const named = { en: 'Kafka has no controller', zh: 'Kafka 没有 Controller' };
  expect(
    [problemOf('Kafka'), problemOf('Kafka', named), problemOf('Kafka (/k)', named)].map((one) =>
      sentenceOf(one),
    ),
  ).toEqual([`Kafka: ${finding.is.en}`, 'Kafka has no controller', 'Kafka has no controller (/k)']);
});

test.each([
  ['brokers/topics', 'a.b/partitions/0/state', "--delete --topic 'a\\.b'"],
  ['config', 'topics/billing', '--entity-type topics --entity-name billing '],
  ['config', 'brokers/2', '--entity-type brokers --entity-name 2 '],
  ['managed-ledgers', 'shop/eu/persistent/orders', 'topics delete persistent://shop/eu/orders'],
  ['collections', 'books/state.json', 'action=DELETE&name=books'],
])('the command for a znode below %s targets the resource in its path %s', (parent, below, expected) => {
  const { at, commandAt } = reports
    .flatMap(({ warnings }) => warnings)
    .find((one) => one.commandAt && one.at.endsWith(`/${parent}/**`))!;
  expect(commandAt!(at.replace('**', below))?.line).toContain(expected);
  expect(commandAt!(at.replace('**', '$(reboot)&x'))?.line ?? '').not.toContain('reboot');
});
