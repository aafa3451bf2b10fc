// The two kinds of steps that a run consists of: a command, and vitest with some files.
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { root } from '../support/project-files.mjs';
import { excerpt, failuresOf, withoutOtherRows } from './failures.mjs';

/**
 * @typedef {{ name: string, lines: string[] }} Failure What failed, and the first lines of its error. A whole step has no name.
 * @typedef {{ passed: number, failed: number, failures?: Failure[], times?: { file: string, seconds: number }[] }} Result
 * @typedef {{ name: string, run: () => Promise<Result> }} Step
 */

/** Reports, and what the tests' processes compiled. Each run has its own folder, so that nothing in it is out of date. */
const scratch = `${root}/tests/.tmp/run-${process.pid}`;
process.env.TEST_RUN_FOLDER = scratch;
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));

export const bin = (name) => `${root}/node_modules/.bin/${name}`;

/** @returns {Promise<{ code: number, output: string }>} */
function execute([command, ...args], options) {
  return new Promise((resolve) => {
    const child = spawn(command, args, { cwd: root, ...options });
    let output = '';
    child.stdout?.on('data', (chunk) => (output += chunk));
    child.stderr?.on('data', (chunk) => (output += chunk));
    child.once('error', (error) => resolve({ code: 1, output: `${error.message}\n` }));
    child.once('close', (code) => resolve({ code: code ?? 1, output }));
  });
}

/** Counts as one test, and prints its output only if it fails. @returns {Step} */
export function commandStep(name, command) {
  const run = async () => {
    const { code, output } = await execute(command, { stdio: ['ignore', 'pipe', 'pipe'] });
    if (code === 0) return { passed: 1, failed: 0 };
    process.stdout.write(output);
    return { passed: 0, failed: 1, failures: [{ name: '', lines: excerpt(output) }] };
  };
  return { name, run };
}

export const buildStep = commandStep('build', [process.execPath, 'lib/launch/build.mjs']);

export const classArchivesStep = commandStep('class archives', [
  process.execPath,
  'tests/support/class-archives.mjs',
]);

export const lensSystemsStep = commandStep('systems of the lenses', [
  process.execPath,
  'tests/lenses/long/fetch.mjs',
]);

/**
 * A skipped test counts as failed, and so does an error outside of tests. `wrap` has words to put before the command.
 * `rows` is `long` or `!long`, and chooses among the rows of matrices (tests/support/matrix.ts).
 *
 * @param {readonly import('./files.d.mts').TestFile[]} files
 * @returns {Step}
 */
export function vitestStep(name, files, { wrap = [], hasCoverage = false, rows } = {}) {
  const run = async () => {
    mkdirSync(scratch, { recursive: true });
    const [reportFile, timesFile] = [`${scratch}/${name}.json`, `${scratch}/${name}-times.json`];
    const options = [
      ...new Set(files.map(({ project }) => `--project=${project}`)),
      ...[
        '--reporter=./tests/runner/progress-reporter.mjs',
        '--reporter=json',
        `--outputFile.json=${reportFile}`,
      ],
      ...['--experimental.fsModuleCache', `--experimental.fsModuleCachePath=${scratch}/modules`],
      ...(rows === undefined ? [] : [`--tagsFilter=${rows}`]),
      ...(hasCoverage ? ['--coverage.enabled'] : []),
    ];
    const command = [
      ...wrap,
      bin('vitest'),
      'run',
      ...options,
      ...files.map(({ file }) => `${root}/${file}`),
    ];
    const env = { ...process.env, ZOODECK_TEST_TIMES: timesFile };
    const { code, output } = await execute(command, { stdio: ['ignore', 'inherit', 'inherit'], env });
    let report, times;
    try {
      [report, times] = [reportFile, timesFile].map((file) => JSON.parse(readFileSync(file, 'utf8')));
    } catch {
      return {
        passed: 0,
        failed: 1,
        failures: [{ name: '', lines: excerpt(`It ended without a report.\n${output}`) }],
      };
    }
    const own = rows === undefined ? report : withoutOtherRows(report, rows);
    const tests = own.testResults.flatMap((file) => file.assertionResults);
    const inTests = tests.filter(({ status }) => status !== 'passed').length;
    const failures = failuresOf(own, root);
    const outside = code !== 0 && inTests === 0 ? 1 : 0;
    if (outside > 0 && failures.length === 0)
      failures.push({ name: '', lines: ['An error outside of tests; its lines are above.'] });
    return { passed: tests.length - inTests, failed: inTests + outside, failures, times };
  };
  return { name, run };
}
