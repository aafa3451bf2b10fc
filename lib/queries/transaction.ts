import { useMutation } from '@tanstack/react-query';
import { ApiError } from '@/lib/api/errors';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { api } from './api';
import { settled } from './approvals';
import { useInvalidateTree } from './jobs';
import { useLive } from './live';

async function runWhole(cluster: string, body: JobRequest, reason: string): Promise<JobView> {
  const created = await api('POST clusters/[cluster]/jobs', { cluster, body });
  const job = { cluster, id: created.id };
  let started: JobView;
  try {
    const [skipped] = (await settled(created)).left;
    if (skipped !== undefined)
      throw new ApiError('CANNOT_UNDO', `Nothing was changed, because of ${skipped.path}.`, {
        path: skipped.path,
      });
    started = await api('POST clusters/[cluster]/jobs/[id]', { ...job, body: {}, reason });
  } catch (error) {
    // After a lost response the job may be running.
    if (error instanceof ApiError && error.code !== 'OUTCOME_UNKNOWN')
      await api('DELETE clusters/[cluster]/jobs/[id]', job).catch(() => undefined);
    throw error;
  }
  return settled(started);
}

/** Plans and runs a transaction that the user has reviewed, or its undo. It refuses a plan that skips a znode. */
export function useTransaction(cluster: string) {
  const invalidateTree = useInvalidateTree(cluster);
  const { rows } = useLive();
  return useMutation({
    mutationFn: ({ request, reason }: { readonly request: JobRequest; readonly reason: string }) =>
      runWhole(cluster, request, reason),
    onSettled: () => {
      invalidateTree();
      rows.expire();
    },
  });
}
