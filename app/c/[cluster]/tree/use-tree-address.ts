'use client';

import { parseAsString, parseAsStringLiteral, useQueryState } from 'nuqs';
import { useMemo, useState } from 'react';
import { useServiceRequest } from '@/components/node/service/use-service-request';
import { nodeTabs } from '@/components/node/tab-names';
import { useSteady } from '@/components/ui/use-steady';
import type { ZnodeCommands } from '@/components/ui/znode-commands';
import { isProvidersOfClass } from '@/lib/api/applications/dubbo-keys';

const replace = { history: 'replace', throttleMs: 200 } as const;

export function useTreeUrlState() {
  const [path, setPath] = useQueryState('path', parseAsString.withOptions({ history: 'push' }));
  const [tab, setTab] = useQueryState('tab', parseAsStringLiteral(nodeTabs).withOptions({ history: 'push' }));
  const [filter, setFilter] = useQueryState('q', parseAsString.withDefault('').withOptions(replace));
  const [childFilter, setChildFilter] = useQueryState(
    'children',
    parseAsString.withDefault('').withOptions(replace),
  );
  return useMemo(
    () => ({ path, setPath, tab, setTab, filter, setFilter, childFilter, setChildFilter }),
    [path, setPath, tab, setTab, filter, setFilter, childFilter, setChildFilter],
  );
}

export type TreeUrlState = ReturnType<typeof useTreeUrlState>;

export interface TreeNavigation {
  readonly go: (path: string) => void;
  readonly follow: ZnodeCommands['follow'];
  /** The user reached the shown znode by moving through the tree with the keyboard, and may only be passing it. */
  readonly isPassing: boolean;
}

/** Opening a znode adds an entry to the browser's history. Consecutive keyboard moves through the tree share one entry. */
export function useGo(url: TreeUrlState, shown: string): TreeNavigation {
  const [passed, setPassed] = useState<string | null>(null);
  const [request, setRequest] = useServiceRequest();
  const show = (path: string, history: 'push' | 'replace'): void => {
    if (path !== url.path) void url.setPath(path, { history });
    if (path === shown) return;
    if (url.childFilter !== '') void url.setChildFilter(null);
    if (request.key !== null) void setRequest(null, { history });
    // The chosen tab normally stays across znodes. But the value of Dubbo's `providers` is only the address of the host that
    // created it, so the default tab opens instead.
    if (url.tab === 'value' && isProvidersOfClass(path)) void url.setTab(null, { history });
  };
  const go = useSteady((path: string): void => {
    setPassed(null);
    show(path, 'push');
  });
  return {
    go,
    follow: (path, isFurther) => {
      setPassed(path);
      show(path, isFurther ? 'replace' : 'push');
    },
    isPassing: passed === shown,
  };
}
