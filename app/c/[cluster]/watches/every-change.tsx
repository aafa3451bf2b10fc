'use client';

import { useRouter } from 'next/navigation';
import { ChangeList } from '@/components/changes/change-list';
import { useChangesParams } from '@/components/changes/use-change-items';
import type { EveryChangeProps } from '@/components/watches/changes-pane';
import { pagePaths } from '@/lib/queries/paths';

/** The list of Changes, filtered to a watch. */
export function EveryChange({ cluster, watch }: EveryChangeProps) {
  const router = useRouter();
  // On this page, `path` adds a watch.
  const [params, setParams] = useChangesParams('znode');
  return (
    <ChangeList
      {...{ cluster, watch, params }}
      recorder={null}
      live={null}
      onParams={(next) => void setParams(next)}
      onPath={(path) => router.push(pagePaths.tree(cluster, path))}
    />
  );
}
