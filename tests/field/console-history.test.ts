import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '../support/child';
import { fieldCases } from '../support/field-cases.mjs';
import { root } from '../support/member';

/** Programs that ask a real console about the past, undo changes, compare and sync values, and try permissions and limits. */

const chosen = { history: /^[012]\db?-/, company: /^(0[1-5]|10|17)-/ };
const programs = Object.entries(chosen).flatMap(([folder, pattern]) =>
  readdirSync(path.join(fieldCases, folder))
    .filter((name) => pattern.test(name))
    .map((name) => `${folder}/${name}`),
);

test.each(programs)('%s', async (name) => {
  const env = { PYTHONDONTWRITEBYTECODE: '1', PATIENCE: '3' };
  const output = await runToEnd('/usr/bin/python3', [path.join(fieldCases, name)], { cwd: root, env });
  expect(output).toMatch(/^right: /m);
});
