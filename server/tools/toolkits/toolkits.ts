import { cleanup } from './cleanup';
import { initialize } from './initialize';
import { snapshot, summary } from './snapshot';
import type { Toolkit } from './toolkit';
import { txnLog } from './txn-log';

const byName: Readonly<Record<string, Toolkit>> = {
  cleanup,
  initialize,
  snapshot,
  summary,
  'txn-log': txnLog,
};

/** Runs the tool behind one of Apache's scripts; returns its exit code. */
export const toolkits = (name: string, ...given: Parameters<Toolkit>): ReturnType<Toolkit> =>
  byName[name]!(...given);
