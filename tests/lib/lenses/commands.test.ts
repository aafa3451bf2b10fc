import { expect, test } from 'vitest';
import { systemProblems } from '@/lib/services/health/diagnosis/systems';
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

test('the advice of a problem has the warning before the command', () => {
  const finding = reports.flatMap(({ findings }) => findings).find(({ kind }) => kind === 'offline')!;
  const systems = [{ ...finding, system: 'kafka', label: 'Kafka', root: '/', since: 0 }];
  const [{ words }] = systemProblems({ systems } as never) as never as [{ words: Record<string, string> }];
  expect(words.nextEn).toMatch(
    /can lose data\. An unclean election can lose messages\.\) kafka-leader-election\.sh .* unclean/,
  );
  expect(words.nextZh).toMatch(/可能丢失数据。.*）kafka-leader-election\.sh/);
});
