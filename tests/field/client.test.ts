import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '../support/child';

/** Runs programs that rely on a lock, an election or a watch while a failure occurs. */

const folder = path.join(import.meta.dirname, 'programs/client');
const programs = readdirSync(folder).filter((name) => name.endsWith('.mjs'));

test.each(programs)('%s', async (name) => {
  expect(await runToEnd(process.execPath, [path.join(folder, name)])).toMatch(/^right: /);
});
