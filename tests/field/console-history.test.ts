import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { testMatrix } from '../support/matrix';
import { runPythonCase } from './python-case';

/**
 * Runs programs that query a real console's history, undo changes, compare and sync values, and test permissions and
 * limits.
 */

const programs = ['programs/history', 'programs/company'].flatMap((folder) =>
  readdirSync(path.join(import.meta.dirname, folder))
    .filter((name) => name.endsWith('.py'))
    .map((name) => `${path.basename(folder)}/${name}`),
);

/** CI keeps all programs about permissions and secrets, and some of each other subject. */
const long = [
  'clocks-differ',
  'comparison-outside-recorded-subtrees',
  'long-list-of-wrong-kinds',
  'many-rules-for-a-large-value',
  'one-write-among-many',
  'read-in-a-busy-minute',
  'recreated-during-a-gap',
  'restore-to-a-busy-minute',
  'sync-with-many-ignored-fields',
  'two-consoles-in-containers',
  'undo-of-a-busy-session',
  'undo-of-a-session-older-than-the-history',
  'yaml-with-many-keys',
].map((name) => `history/${name}.py`);

testMatrix(programs, { long })('%s', async (name) => {
  const output = await runPythonCase(path.join(import.meta.dirname, 'programs', name), { PATIENCE: '3' });
  expect(output).toMatch(/^right: /m);
});
