import 'server-only';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { journal } from '@/lib/services/core/journal/journal';
import type { JobEntry } from '@/lib/services/core/journal/journal-store';

const pageRows = 500;

export const hasEntries = (job: string): boolean =>
  journal().jobItems(job, Number.MAX_SAFE_INTEGER, 1).length > 0;

/** Yields the history's entries for the znodes of a job, newest first. */
export async function* entryPagesOf(job: string): AsyncGenerator<JobEntry[]> {
  const slice = new TimeSlice();
  for (let before = Number.MAX_SAFE_INTEGER; ;) {
    await slice.yieldIfDue();
    const entries = journal().jobItems(job, before, pageRows);
    if (entries.length === 0) return;
    yield entries;
    before = entries.at(-1)!.row.id;
  }
}
