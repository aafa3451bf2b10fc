import { beforeSignal } from '@/lib/command/interrupt';
import { drainOutput, errors } from '@/lib/command/output';
import type { RestoredParents } from './restore-parents';
import { printAbandoned } from './restore-parents-text';

/** Nothing remembers a command that a signal or an error has ended, so it must remove its temporary ACL entries itself. */
export async function abandoningParents<T>(parents: RestoredParents, work: () => Promise<T>): Promise<T> {
  let abandoning: Promise<void> | undefined;
  const abandon = (): Promise<void> =>
    (abandoning ??= parents.abandon().then((abandoned) => printAbandoned(abandoned, errors)));
  using _listening = beforeSignal(() => abandon().then(drainOutput));
  try {
    return await work();
  } catch (error) {
    await abandon();
    throw error;
  }
}
