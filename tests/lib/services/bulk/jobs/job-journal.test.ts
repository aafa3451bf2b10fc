import { afterAll, beforeAll, expect, test } from 'vitest';
import { keptJobBytesMax } from '@/lib/api/changes';
import { JobJournal } from '@/lib/services/bulk/jobs/running/job-journal';
import type { JobRecord } from '@/lib/services/bulk/jobs/store/job-store';
import { PlanBuilder } from '@/lib/services/bulk/jobs/planning/plan';
import { journal } from '@/lib/services/core/journal/journal';
import { startServices, type ServicesHost } from '../../../../support/console-host';

let host: ServicesHost;
beforeAll(() => void (host = startServices([])));
afterAll(() => host.stop());

function jobOf(id: string, bytes: number): JobRecord {
  const { facts } = new PlanBuilder({ add: () => undefined, remove: () => undefined }, () => false);
  return {
    id,
    cluster: 'c',
    kind: 'deleteTree',
    path: '/x',
    state: 'planned',
    at: 1,
    actor: null,
    head: null,
    error: null,
    facts: { ...facts, undo: { ...facts.undo, bytes } },
  };
}

test('a job too large for the journal does not evict the history of other jobs', async () => {
  const entry = { cluster: 'c', at: 1, path: '/a', kind: 'delete', job: 'before' } as const;
  const actor = { address: null, name: null, reason: null };
  journal().addAll([{ ...entry, actor, before: null, after: null }]);
  const kept = () => journal().jobItems('before', Number.MAX_SAFE_INTEGER, 9).length;
  await new JobJournal(jobOf('old', keptJobBytesMax + 1)).reserve();
  expect(kept()).toBe(1);
  await new JobJournal(jobOf('new', keptJobBytesMax)).reserve();
  expect(kept()).toBe(0);
});
