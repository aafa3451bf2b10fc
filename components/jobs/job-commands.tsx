'use client';

import { Skeleton } from '@/components/ui/panel';
import { CommandLines } from '@/components/ui/equivalent-commands';
import { ErrorNote } from '@/components/ui/states';
import type { ClusterInfo } from '@/lib/api/clusters';
import { useJobCommands } from '@/lib/queries/jobs';

interface JobCommandsProps {
  readonly cluster: ClusterInfo;
  readonly id: string;
}

export function JobCommands({ cluster, id }: JobCommandsProps) {
  const { data, error, refetch } = useJobCommands(cluster.id, id);
  if (error !== null) return <ErrorNote error={error} onRetry={() => void refetch()} />;
  return data === undefined ? <Skeleton className="h-20" /> : <CommandLines cluster={cluster} list={data} />;
}
