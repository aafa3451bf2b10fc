// Finds the commit that the sources come from. If that is uncertain, the result is null.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import type { BuildCommit } from '@/lib/config/host';

const commitId = '([0-9a-f]{40}|[0-9a-f]{64})';

/** Returns the commit of a git work tree. Changed and untracked files mark it as modified. */
export function workTreeCommit(root: string, env = process.env): BuildCommit | null {
  // For unpacked sources inside another repository, git would report the commit of that repository.
  if (!existsSync(path.join(root, '.git'))) return null;
  const args = ['--no-optional-locks', 'status', '--porcelain=v2', '--branch', '--no-ahead-behind'];
  const { status, stdout } = spawnSync('git', [...args, '--untracked-files=normal'], {
    cwd: root,
    // A git hook sets variables that point to its own repository.
    env: {
      ...Object.fromEntries(Object.entries(env).filter(([name]) => !/^GIT_(?!CONFIG)/.test(name))),
      NODE_ENV: env.NODE_ENV,
      GIT_CEILING_DIRECTORIES: path.dirname(path.resolve(root)),
    },
    encoding: 'utf8',
    timeout: 30_000,
    windowsHide: true,
  });
  const id = status === 0 ? new RegExp(`^# branch\\.oid ${commitId}$`, 'm').exec(stdout)?.[1] : undefined;
  return id === undefined ? null : { id, isModified: /^[^#\n]/m.test(stdout) };
}

/**
 * Returns the commit of the git URL that npm is preparing, from npm's list of such URLs. Its folder cannot answer: npm
 * downloads from some hosts without git, and may rewrite the lock file before the build.
 */
export function gitUrlCommit(urls: string): BuildCommit | null {
  const id = new RegExp(`#${commitId}$`).exec(urls)?.[1];
  return id === undefined ? null : { id, isModified: false };
}
