import 'server-only';
import { consoleHost } from '@/lib/config/host';

/** Logs what the disk budget deletes, and why. */

const cause = (): string =>
  consoleHost().settings.diskBudgetBytes === undefined
    ? 'the disk is short of space'
    : 'diskBudgetMegabytes is reached';

export function logDeletion(kind: 'metrics' | 'history' | 'recorders', details: object): void {
  consoleHost().log.warn(
    { event: 'budgetDeleted', kind, ...details },
    `deleted the oldest data, because ${cause()}`,
  );
}

/** A running recorder deletes its own files. */
export function logRecorderLimit(details: object): void {
  consoleHost().log.warn(
    { event: 'budgetLimitsRecorder', ...details },
    'a recorder is near its share of the disk, and deletes its oldest files beyond it',
  );
}

export function logExcess(details: object): void {
  consoleHost().log.warn(
    { event: 'budgetExceeded', ...details },
    'stored data exceeds the default disk budget; it stays until the disk is short of space or diskBudgetMegabytes is set',
  );
}
