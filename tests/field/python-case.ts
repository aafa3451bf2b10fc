import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { runToEnd } from '../support/child';
import { consoleEnv } from '../support/console-env';
import { root } from '../support/member';

/** The programs remove NODE_OPTIONS, so their consoles get the compile cache from a `node` that comes first on the path. */
function pathWithCache(): string | undefined {
  const { PATH, TEST_RUN_FOLDER: runFolder } = process.env;
  if (runFolder === undefined) return PATH;
  const folder = path.join(runFolder, `bin-${process.pid}`);
  const script = `#!/bin/sh
[ "$1" = lib/launch/start.mjs ] && set -- '${consoleEnv.NODE_OPTIONS}' "$@"
TEST_RUN_FOLDER='${runFolder}' exec '${process.execPath}' "$@"
`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, 'node'), script);
  chmodSync(path.join(folder, 'node'), 0o755);
  return `${folder}:${PATH}`;
}

const PATH = pathWithCache();

/** The environment in which the Python programs find their shared modules. */
export const pythonEnv = {
  PYTHONPATH: path.join(root, 'tests/field/programs/support'),
  PYTHONDONTWRITEBYTECODE: '1',
};

/** Runs a case's program that starts a console, and returns its output. */
export function runPythonCase(file: string, env: Record<string, string> = {}): Promise<string> {
  return runToEnd('/usr/bin/python3', [file], {
    cwd: root,
    env: { PATH, ...pythonEnv, ...env },
  });
}

/** Fills the server at this port with a program of programs/fill. */
export function fill(name: string, port: number): Promise<string> {
  return runToEnd('/usr/bin/python3', [
    path.join(root, `tests/field/programs/fill/${name}.py`),
    `127.0.0.1:${port}`,
  ]);
}
