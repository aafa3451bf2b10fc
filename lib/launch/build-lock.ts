// Allows one build per folder at a time. A second start waits for the first build instead of corrupting it.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

function readOrEmpty(file: string) {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

/**
 * Identifies a process by its pid and, on Linux, its start time. A pid alone is ambiguous, because a container that was
 * killed during a build reuses the same pids.
 */
function identityOf(pid: number) {
  const stat = readOrEmpty(`/proc/${pid}/stat`);
  // The program's name is in parentheses and may contain spaces.
  return `${pid} ${stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? ''}`;
}

function isAlive(pid: number) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

export async function alone<Result>(folder: string, work: () => Promise<Result>) {
  mkdirSync(folder, { recursive: true });
  const lock = path.join(folder, 'build.lock');
  let isAnnounced = false;
  for (;;) {
    try {
      writeFileSync(lock, identityOf(process.pid), { flag: 'wx' });
      break;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const holder = readOrEmpty(lock);
    const pid = parseInt(holder, 10);
    if (pid > 0 && (!isAlive(pid) || identityOf(pid) !== holder)) {
      rmSync(lock, { force: true });
      continue;
    }
    if (!isAnnounced)
      process.stderr.write(`Another start (process ${pid}) is building here; waiting for it.\n`);
    isAnnounced = true;
    await new Promise((resolve) => setTimeout(resolve, 300));
  }
  try {
    return await work();
  } finally {
    rmSync(lock, { force: true });
  }
}
