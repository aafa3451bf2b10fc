import { expect, test } from 'vitest';
import { runFuzz, targets } from './fuzz-run';
import { longTest } from '../support/wait';

/** The short version of `npm run fuzz`: the same cases on every run, with some for each target. */

const cases = 50_000;
const seed = 1;

test(
  'no damaged frame, file, config or query crashes the server, leaks a session or loses a write',
  longTest,
  async () => {
    const { failures, done } = await runFuzz({ cases, seed });
    expect(failures.map(({ error, replay }) => `${error.message}; again: ${replay}`)).toEqual([]);
    expect([...done.keys()].sort()).toEqual(targets.map(({ name }) => name).sort());
  },
);
