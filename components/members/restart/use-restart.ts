import { useDisplay } from '@/components/ui/display';
import { useNewestRestart, useRestartAction } from '@/lib/queries/restarts';

/** The state that the restart button and the restart panel share. */
export function useRestart(cluster: string, isAllowed: boolean) {
  const { data: newest, error } = useNewestRestart(cluster, useDisplay().locale, isAllowed);
  const action = useRestartAction(cluster);
  const plan = newest && newest.state !== 'done' && !newest.isClosed ? newest : null;
  return { newest, plan, action, error: action.error ?? error };
}

export type Restart = ReturnType<typeof useRestart>;
