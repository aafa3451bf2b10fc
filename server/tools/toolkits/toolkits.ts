import { StorageError } from '@/server/storage/errors';
import type { LineOutput } from '../data/output';
import { cleanup } from './cleanup';
import { initialize } from './initialize';
import { snapshot, summary } from './snapshot';
import { exitFailed, type Toolkit } from './toolkit';
import { txnLog } from './txn-log';

const byName: Readonly<Record<string, Toolkit>> = {
  cleanup,
  initialize,
  snapshot,
  summary,
  'txn-log': txnLog,
};

/** Runs the tool behind one of Apache's scripts; returns its exit code. */
export async function toolkits(
  name: string,
  words: readonly string[],
  out: LineOutput,
  printError: (sentence: string) => void,
): Promise<number> {
  try {
    return await byName[name]!(words, out, printError);
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    printError(error.message);
    return exitFailed;
  }
}
