import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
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

test.each(programs)('%s', async (name) => {
  const output = await runPythonCase(path.join(import.meta.dirname, 'programs', name), { PATIENCE: '3' });
  expect(output).toMatch(/^right: /m);
});
