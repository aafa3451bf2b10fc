import path from 'node:path';
import { root } from './member';
import { runToEnd } from './child';
import { releaseFolder } from './releases.ts';

/** Runs a script in tests/interop/kazoo with the newest kazoo, and returns its output on success. */
export function runKazoo(
  script: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<string> {
  return runToEnd('/usr/bin/python3', ['-u', path.join(root, 'tests/interop/kazoo', script), ...args], {
    env: { PYTHONDONTWRITEBYTECODE: '1', PYTHONPATH: releaseFolder('kazoo'), ...env },
    timeoutMs: 150_000,
  });
}
