import { expect, test } from 'vitest';
import { merged, type MergeStep } from '@/lib/services/history/changes/merge';
import { Random } from '../../../../sim/random';

interface Row {
  readonly id: number;
}

async function* listOf(
  steps: readonly MergeStep<Row>[],
  before: number,
): AsyncGenerator<MergeStep<Row>, void> {
  for (const step of steps) if ((typeof step === 'number' ? step : step.id) < before) yield step;
}

/** Descending ids, mixed with markers that say how far the list has been scanned. */
function stepsOf(ids: readonly number[], random: Random): MergeStep<Row>[] {
  const sorted = [...ids].sort((a, b) => b - a);
  return sorted.flatMap((id): MergeStep<Row>[] => (random.chance(0.4) ? [{ id }, id] : [{ id }]));
}

test('pages return each row once and in order, however short the pages are', async () => {
  for (let seed = 1; seed <= 60; seed += 1) {
    const random = new Random(seed);
    const ids = Array.from({ length: 40 }, (_, id) => id * 3 + 1);
    const lists = [0, 1, 2].map((list) =>
      stepsOf(
        ids.filter((id) => id % 3 === 1 && ((id / 3) | 0) % 3 === list),
        random,
      ),
    );
    const found: number[] = [];
    let before: number | null = Infinity;
    for (let pages = 0; before !== null && pages < 500; pages += 1) {
      let looks = 0;
      const patience = random.int(1, 6);
      const page: { rows: Row[]; next: number | null } = await merged(
        lists.map((steps) => listOf(steps, before!)),
        random.int(1, 5),
        () => (looks += 1) > patience,
      );
      found.push(...page.rows.map(({ id }) => id));
      before = page.next;
    }
    expect([seed, found]).toEqual([seed, [...ids].sort((a, b) => b - a)]);
  }
});

test('there is no next page after the last row', async () => {
  const page = await merged([listOf([{ id: 2 }, { id: 1 }, 1], Infinity)], 2, () => false);
  expect(page).toEqual({ rows: [{ id: 2 }, { id: 1 }], next: null });
});
