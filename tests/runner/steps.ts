// The steps of a run: commands, and Vitest with some files. Each adds its results to the report.
import { spawn } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { root } from '../support/project-files.ts';
import type { Report } from './report.ts';
import type { TestFile } from './selection.ts';

export type Command = [program: string, ...args: string[]];

/** What the tests' processes compile. Each run has its own folder, so that nothing in it is out of date. */
const runFolder = path.join(root, `tests/.tmp/run-${process.pid}`);
process.env.TEST_RUN_FOLDER = runFolder;
process.on('exit', () => rmSync(runFolder, { recursive: true, force: true }));

const npmScript = (name: string): Command => ['npm', 'run', '--silent', name];
/** The steps that are not the npm script of the same name. */
const commands: Record<string, Command> = {
  // `npm start` builds without the list of inputs. Packing would then rebuild the console while other tests use it.
  build: [process.execPath, 'lib/launch/build.ts', '--with-inputs'],
  format: npmScript('format:check'),
  'class archives': [process.execPath, 'tests/support/class-archives.ts'],
};

export function execute(
  [command, ...args]: Command,
  options: { env?: NodeJS.ProcessEnv } = {},
): Promise<{ code: number; output: string }> {
  return new Promise((resolve) => {
    const child = spawn(command, args, { cwd: root, stdio: ['ignore', 'pipe', 'pipe'], ...options });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    child.once('error', (error) =>
      resolve({ code: 1, output: `${command} could not run: ${error.message}\n` }),
    );
    child.once('close', (code) => resolve({ code: code ?? 1, output }));
  });
}

/** Each command counts as one test, and prints its output only if it fails. Resolves with whether all passed. */
export async function runCommands(names: readonly string[], report: Report) {
  let isPassed = true;
  for (const name of names) {
    const startedAt = performance.now();
    const { code, output } = await execute(commands[name] ?? npmScript(name));
    report.printResult(name, code === 0, performance.now() - startedAt);
    if (code === 0) report.passed += 1;
    else report.fail(name, output);
    isPassed &&= code === 0;
  }
  return isPassed;
}

export async function runFiles(files: readonly TestFile[], report: Report) {
  const { createVitest } = await import('vitest/node');
  mkdirSync(runFolder, { recursive: true });
  const tagFilters = new Map(files.map(({ file, tags }) => [path.join(root, file), tags]));
  const vitest = await createVitest('test', {
    root,
    watch: false,
    allowOnly: false,
    reporters: [report.reporter(tagFilters)],
    fsModuleCachePath: path.join(runFolder, 'modules'),
  });
  await vitest.standalone();
  const specifications = (await vitest.globTestSpecifications())
    .filter(({ moduleId }) => tagFilters.has(moduleId))
    .map(({ moduleId, project }) => {
      const tags = tagFilters.get(moduleId);
      return project.createSpecification(moduleId, { testTagsFilter: tags && [tags] });
    });
  await vitest.runTestSpecifications(specifications);
  await vitest.close();
}
