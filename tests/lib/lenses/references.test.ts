import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { factsOf, onlySeen, type Seen } from '../../support/lens-tree';
import { hadoop, hbase, patroni, solr } from '../../support/lens-trees/generated/databases';
import { changed, type Picker } from '../../support/lens-trees/generated/parts';
import { bookkeeper, druid, flink, nifi, pulsar } from '../../support/lens-trees/generated/pipelines';
import { clickhouse, curator, dubbo, kafka } from '../../support/lens-trees/generated/services';

const generators = {
  kafka,
  clickhouse,
  dubbo,
  curator,
  solr,
  patroni,
  hbase,
  hadoop,
  pulsar,
  bookkeeper,
  nifi,
  druid,
  flink,
};
const draws = await fc.sample(fc.array(fc.nat(), { minLength: 16, maxLength: 16 }), { seed: 1, numRuns: 25 });

function pickerOf(numbers: readonly number[]): Picker {
  let next = 0;
  return (count) => numbers[next++ % numbers.length]! % count;
}

/** An outage without a subject would share its alert with every standing finding of its root. */
function expectSubjects({ findings }: Seen): void {
  const outages = findings.filter(({ tone, isDown }) => tone === 'danger' || isDown === true);
  expect(outages.filter(({ subject }) => subject === undefined)).toEqual([]);
}

/** No text may introduce a command that is omitted, or be empty without it. */
function expectWholeTexts({ findings, warnings }: Seen): void {
  const all = [...findings.map(({ next, command }) => ({ text: next, command })), ...warnings];
  for (const { text, command } of all) {
    expect(text.en).toMatch(command === null ? /\.$/ : /[.:]$/);
    expect(text.zh).toMatch(command === null ? /。$/ : /[。：]$/);
  }
}

describe.each(Object.entries(generators))('%s', (system, generate) => {
  test('has no findings if all references resolve', async () => {
    for (const numbers of draws) {
      const seen = await onlySeen(generate(pickerOf(numbers)).tree);
      expect(seen).toMatchObject({ system, findings: [] });
      expectWholeTexts(seen);
    }
  });

  test.each(Object.keys(generate(() => 0).breaks))('reports a broken reference: %s', async (kind) => {
    for (const numbers of draws) {
      const { tree, breaks } = generate(pickerOf(numbers));
      const { change, names, facts = {} } = breaks[kind]!;
      const seen = await onlySeen(changed(tree, change));
      const texts = seen.findings
        .filter(({ tone }) => tone !== 'note')
        .map(({ is, next }) => `${is.en}. ${next.en}`);
      const found = texts.find((text) => names.every((name) => text.includes(name)));
      expect(found, `${names.join(', ')} in: ${texts.join('\n')}`).toBeDefined();
      if (names.includes('persistent')) expect(found).not.toContain('expire');
      expect(factsOf(seen)).toMatchObject(facts);
      if (system !== 'curator') expectSubjects(seen);
      expectWholeTexts(seen);
    }
  });
});
