import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { runPythonCase } from './python-case';

/** Runs programs that do normal work through the console's routes while a failure occurs. */

const folder = path.join(import.meta.dirname, 'programs/backend');
const programs = readdirSync(folder).filter((name) => name.endsWith('.py'));

test.each(programs)('%s', async (name) => {
  const output = await runPythonCase(path.join(folder, name));
  expect(output).toMatch(/^right: /m);
});
