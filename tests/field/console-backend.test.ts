import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { testMatrix } from '../support/matrix';
import { runPythonCase } from './python-case';

/** Runs programs that do normal work through the console's routes while a failure occurs. */

const folder = path.join(import.meta.dirname, 'programs/backend');
const programs = readdirSync(folder).filter((name) => name.endsWith('.py'));

const long = ['big-delete.py', 'burst-of-changes.py', 'move-of-many-ephemerals.py'];

testMatrix(programs, { long })('%s', async (name) => {
  const output = await runPythonCase(path.join(folder, name));
  expect(output).toMatch(/^right: /m);
});
