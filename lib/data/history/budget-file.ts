import { closeSync, constants, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { RecorderBudget, noDebt, type RecorderDebt } from './budget';

/**
 * Persists a recorder's debt across restarts. The file has a fixed size and is overwritten in place, which also works
 * on a full disk. A recorder that cannot write it fails before it connects.
 */

const fileBytes = 512;

const fileIn = (folder: string): string => path.join(folder, 'budget.json');

function read(file: string): RecorderDebt {
  try {
    const stored = JSON.parse(readFileSync(file, 'utf8')) as unknown;
    const { points, atMs, cause, reason } = stored as Record<string, unknown>;
    if (typeof points !== 'number' || typeof atMs !== 'number' || typeof reason !== 'string') return noDebt;
    return cause === 'slowLink' || cause === 'snapshots' ? { points, atMs, cause, reason } : noDebt;
  } catch {
    // The file is missing or damaged. Any other error is reported by the write that follows.
    return noDebt;
  }
}

function write(file: string, debt: RecorderDebt): void {
  const descriptor = openSync(file, constants.O_WRONLY | constants.O_CREAT, 0o600);
  try {
    writeFileSync(descriptor, JSON.stringify(debt).padEnd(fileBytes));
  } finally {
    closeSync(descriptor);
  }
}

export function openBudget(folder: string, nowMs: () => number, firstPauseMs?: number): RecorderBudget {
  const file = fileIn(folder);
  const debt = read(file);
  write(file, debt);
  return new RecorderBudget(debt, (next) => write(file, next), nowMs, firstPauseMs);
}

/** Call it only while no recorder uses the folder. */
export function resetBudget(folder: string): void {
  rmSync(fileIn(folder), { force: true });
}
