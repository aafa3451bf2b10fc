import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { fieldCases } from '../support/field-cases.mjs';
import { runPythonCase } from './python-case';

/**
 * Runs programs that query a real console's history, undo changes, compare and sync values, and test permissions and
 * limits.
 */

const chosen = { history: /^[012]\db?-/, company: /^(0[1-5]|10|17)-/ };
const programs = Object.entries(chosen).flatMap(([folder, pattern]) =>
  readdirSync(path.join(fieldCases, folder))
    .filter((name) => pattern.test(name))
    .map((name) => `${folder}/${name}`),
);

test.each(programs)('%s', async (name) => {
  const output = await runPythonCase(path.join(fieldCases, name), { PATIENCE: '3' });
  expect(output).toMatch(/^right: /m);
});
