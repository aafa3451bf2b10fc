import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startChild } from '../support/child';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

/** Runs three test files with the setup file that every project of vitest.config.ts has. */

const bodies = {
  quiet: `spawnSync(process.execPath, ['-e', 'setTimeout(() => {}, 1)'])`,
  worker: 'clearTimeout(setTimeout(() => {}, NaN))',
  child: `spawnSync(process.execPath, ['-e', 'setTimeout(() => {}, 2 ** 31)'], { env: { ...process.env, NODE_OPTIONS: '' } })`,
};

interface Results {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly message: string;
  }[];
}

let folder: string;
beforeAll(async () => void (folder = await tempDir('warnings')));
afterAll(() => removeDir(folder));

test('a warning of Node fails its test file, also if a child process prints it', async () => {
  const setupFiles = [path.join(root, 'tests/support/fail-on-warnings.ts')];
  const config = { test: { dir: folder, globals: true, isolate: false, maxWorkers: 1, setupFiles } };
  writeFileSync(`${folder}/vitest.config.mjs`, `export default ${JSON.stringify(config)};`);
  for (const [name, body] of Object.entries(bodies))
    writeFileSync(
      `${folder}/${name}.test.mjs`,
      `import { spawnSync } from 'node:child_process'; test('runs', () => void ${body});`,
    );
  const vitest = path.join(root, 'node_modules/vitest/vitest.mjs');
  const args = ['run', '--config', `${folder}/vitest.config.mjs`, '--reporter=json', '--no-cache'];
  const run = startChild(process.execPath, [vitest, ...args, `--outputFile=${folder}/results.json`], {
    cwd: root,
    env: { TMPDIR: folder, NODE_REDIRECT_WARNINGS: undefined },
  });

  expect(await run.exited, run.output()).toBe(1);
  const { testResults } = JSON.parse(readFileSync(`${folder}/results.json`, 'utf8')) as Results;
  const outcomes = testResults.map(({ name, status, message }) => [path.basename(name), [status, message]]);
  expect(Object.fromEntries(outcomes)).toEqual({
    'quiet.test.mjs': ['passed', ''],
    'worker.test.mjs': ['failed', expect.stringContaining('TimeoutNaNWarning')],
    'child.test.mjs': ['failed', expect.stringMatching(/In a child process: .*TimeoutOverflowWarning/)],
  });
});
