'use client';

import { useQuery } from '@tanstack/react-query';
import { useState, useSyncExternalStore } from 'react';
import { useVisitor } from '@/components/account/visitor';
import { clusterApi } from '@/lib/queries/api';
import { browserStore } from '@/lib/queries/browser-store';
import { clusterQuery } from '@/lib/queries/clusters';
import { useInvalidateTree } from '@/lib/queries/jobs';
import { useLive } from '@/lib/queries/live';
import type { LiveClient } from '@/lib/queries/live-client';
import { onMaskChange } from '@/lib/queries/masks';
import { parseHistory, storedHistory } from './commands/history';
import { Terminal, type TerminalState } from './commands/terminal';

const histories = browserStore('terminal', parseHistory);

/** A terminal lives as long as its cluster's event stream, so its output survives navigation. */
const terminals = new WeakMap<LiveClient, Terminal>();

/** The output may have values that are now masked, also while another page is shown. */
function clearOnMaskChange(terminal: WeakRef<Terminal>): void {
  onMaskChange(() => terminal.deref()?.clear());
}

export function useTerminal(cluster: string): readonly [Terminal, TerminalState] {
  const { client: live } = useLive();
  const version = useQuery(clusterQuery(cluster)).data?.version ?? '';
  const key = `${cluster}:${useVisitor().person?.name ?? ''}`;
  const invalidateTree = useInvalidateTree(cluster);
  const [terminal] = useState(() => {
    const existing = terminals.get(live);
    if (existing !== undefined) return existing;
    const send = clusterApi(cluster);
    const onIdle = (history: readonly string[]): void => {
      histories.write(key, storedHistory(history));
      invalidateTree();
    };
    const created = new Terminal({ cluster, version, send, live, history: histories.read(key), onIdle });
    terminals.set(live, created);
    clearOnMaskChange(new WeakRef(created));
    return created;
  });
  return [terminal, useSyncExternalStore(terminal.subscribe, terminal.getState, terminal.getState)];
}
