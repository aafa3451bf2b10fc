'use client';

import { Skeleton } from '@/components/ui/panel';
import { ErrorState } from '@/components/ui/states';
import { useClient } from '@/lib/queries/client-details';
import { ClientIdentity } from './client-identity';
import { SessionSummary } from './session-state';

/** Shows what the console remembers of a session that is not in the last reading. */
export function AbsentSession({ cluster, id }: { readonly cluster: string; readonly id: string }) {
  const { data, error, refetch } = useClient(cluster, { session: id });
  if (data === undefined)
    return error === null ? (
      <Skeleton className="m-3 h-20" />
    ) : (
      <ErrorState error={error} onRetry={() => void refetch()} />
    );
  return (
    <>
      <p className="px-3 pt-2">
        <SessionSummary session={data.sessions[0]!} />
      </p>
      <ClientIdentity cluster={cluster} client={data} />
    </>
  );
}
