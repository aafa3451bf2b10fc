import path from 'node:path';
import { runToEnd } from '../support/child';
import { compileCacheEnv } from '../support/console-env';
import { root } from '../support/member';

/** The environment in which the Python programs find their shared modules. */
export const pythonEnv = {
  PYTHONPATH: path.join(root, 'tests/field/programs/support'),
  PYTHONDONTWRITEBYTECODE: '1',
};

/** Runs a case's program that starts a console, and returns its output. */
export function runPythonCase(file: string, env: Record<string, string> = {}): Promise<string> {
  return runToEnd('/usr/bin/python3', [file], {
    cwd: root,
    env: { ...compileCacheEnv, ...pythonEnv, ...env },
  });
}

/** Fills the server at this port with a program of programs/fill. */
export function fill(name: string, port: number): Promise<string> {
  return runToEnd('/usr/bin/python3', [
    path.join(root, `tests/field/programs/fill/${name}.py`),
    `127.0.0.1:${port}`,
  ]);
}
