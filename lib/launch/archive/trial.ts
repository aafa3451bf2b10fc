import { readArchiveState, type ArchiveState } from '@/lib/archive/state';

/** The console reports a damaged file. It then counts as another installation, which cannot take over. */
export function stateIn(dataDir: string): ArchiveState | null {
  try {
    return readArchiveState(dataDir);
  } catch {
    return null;
  }
}

/** Whether `zoodeck restore` restored this folder as a trial. */
export const isTrialFolder = (dataDir: string): boolean => stateIn(dataDir)?.isTrial === true;

/** Whether the console of this data has saved archives, or has taken over from one that did. */
export function hasUsedArchives(dataDir: string): boolean {
  const state = stateIn(dataDir);
  return state !== null && (state.last !== null || state.attempts.length > 0 || state.generation > 0);
}

export const trialNote =
  'This data folder is a trial, so its console always starts as a rehearsal. To take over, restore again with --force --takeover.';
