import { queryOptions } from '@tanstack/react-query';
import type { Advice, IntendedWrite } from '@/lib/api/advice';
import { noAdvice } from '@/lib/api/advice-rules';
import { isApiError } from '@/lib/api/errors';
import { clusterApi, type ClusterApi } from './api';

/** The id of a plan, or direct writes. */
export type AdviceSubject = string | readonly IntendedWrite[];

const writesTimeoutMs = 10_000;
/** Advice depends on which clients are alive. */
const freshMs = 5_000;

/** Never rejects: a review says that it is incomplete, and the user can go on. */
export async function readAdvice(send: ClusterApi, subject: AdviceSubject): Promise<Advice> {
  if (subject.length === 0) return noAdvice;
  const reply =
    typeof subject === 'string'
      ? send('GET clusters/[cluster]/jobs/[id]/advice', { id: subject })
      : send('POST clusters/[cluster]/advice', {
          body: { writes: [...subject] },
          timeoutMs: writesTimeoutMs,
        });
  // A user who may not read the znode cannot write it either, and that error explains why.
  return reply.catch((error: unknown) => ({ ...noAdvice, isIncomplete: !isApiError(error, 'FORBIDDEN') }));
}

/** An open review keeps its advice, so that nothing changes just before a click. */
export const adviceQuery = (cluster: string, subject: AdviceSubject) =>
  queryOptions({
    queryKey: ['advice', cluster, subject],
    queryFn: () => readAdvice(clusterApi(cluster), subject),
    staleTime: ({ state }) =>
      state.data?.isIncomplete === true && typeof subject !== 'string' ? 0 : freshMs,
    refetchOnWindowFocus: false,
  });
