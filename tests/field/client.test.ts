import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { runToEnd } from '../support/child';
import { testMatrix } from '../support/matrix';

/** Runs programs that rely on a lock, an election or a watch while a failure occurs. */

const folder = path.join(import.meta.dirname, 'programs/client');
const programs = readdirSync(folder).filter((name) => name.endsWith('.mjs'));

/** CI keeps one program for each recipe, and two for the client itself. */
const inCi = [
  'barrier-id-ready',
  'callbacks',
  'configuration-after-reconnect',
  'done-after-give-back',
  'late-reply',
  'leader-ends-by-its-signal',
  'write-of-a-former-holder',
];
const long = programs.filter((name) => !inCi.includes(path.basename(name, '.mjs')));

testMatrix(programs, { long })('%s', async (name) => {
  expect(await runToEnd(process.execPath, [path.join(folder, name)])).toMatch(/^right: /);
});
