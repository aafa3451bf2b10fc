import { expect, test } from 'vitest';
import { requests } from './model/requests';
import { playRound } from './model/round';

/**
 * No job, undo or failure removes the last copy of a value that the user did not ask to delete, and the report equals what
 * the members' logs show. `JOB_SEEDS=4..40` runs other seeds.
 */

const [first = 1, last = 3] = process.env['JOB_SEEDS']?.split('..').map(Number) ?? [];
const kinds = Object.keys(requests) as (keyof typeof requests)[];
/** Moves have the most ways to go wrong, and each ACL is a request of its own. */
const weights: Record<string, number> = { moveTree: 8, copyTree: 4, aclTree: 2, aclChange: 2 };
const rounds = kinds.flatMap((kind, index) =>
  Array.from({ length: (last - first + 1) * (weights[kind] ?? 1) }, (_, at) => ({
    kind,
    seed: (first * 8 + at) * 100 + index,
  })),
);

test.each(rounds)(
  '$kind loses nothing and reports what it did, with seed $seed',
  async ({ kind, seed }) => {
    const { findings, events } = await playRound(kind, seed);
    expect(findings.slice(0, 5), events.join(', ')).toEqual([]);
  },
  120_000,
);
