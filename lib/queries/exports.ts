import { useMutation } from '@tanstack/react-query';
import { useSyncExternalStore } from 'react';
import type { ExportFormat } from '@/lib/api/transfer';
import { Listeners } from '@/lib/base/store';
import { api, apiUrl } from './api';
import { useRun } from './run';
import { exportsKey } from './storage-cleanup';
import { ownKey } from './user-storage';

/** Tracks this tab's exports, because a browser shows neither their progress nor why one failed. */

export interface ExportParams {
  readonly cluster: string;
  readonly paths: readonly string[];
  readonly format: ExportFormat;
  /** A file for reading includes the credentials of known systems. */
  readonly reveal?: boolean | undefined;
}

export interface FollowedExport extends ExportParams {
  readonly id: string;
}

const pollMaxMs = 1_000;
const none: readonly FollowedExport[] = [];
const listeners = new Listeners();
let followed: readonly FollowedExport[] | null = null;

function readStored(): readonly FollowedExport[] {
  try {
    return JSON.parse(sessionStorage.getItem(ownKey(exportsKey)) ?? '[]') as readonly FollowedExport[];
  } catch {
    // Storage is disabled or holds invalid data.
    return none;
  }
}

const current = (): readonly FollowedExport[] => (followed ??= readStored());

function set(next: readonly FollowedExport[]): void {
  followed = next;
  try {
    sessionStorage.setItem(ownKey(exportsKey), JSON.stringify(next));
  } catch {
    // Storage is disabled or full. The list then lasts only as long as the page.
  }
  listeners.notify();
}

export function useFollowedExports(): readonly FollowedExport[] {
  return useSyncExternalStore(listeners.subscribe, current, () => none);
}

export function forgetExport(id: string): void {
  set(current().filter((item) => item.id !== id));
}

/** The response is a file, so the browser does not leave the page. */
function download(url: string): void {
  const link = document.createElement('a');
  link.href = url;
  link.download = '';
  link.click();
}

/** Registers the export first, so that errors appear before the browser saves anything. */
export function useStartExport() {
  return useMutation({
    mutationFn: async ({ cluster, paths, format, reveal }: ExportParams) => {
      const { id } = await api('POST clusters/[cluster]/exports', { cluster, body: { paths } });
      set([...current(), { cluster, paths, format, reveal, id }]);
      // The URL omits the paths, because a long list would exceed the URL limit of proxies.
      download(
        apiUrl('GET clusters/[cluster]/export', {
          cluster,
          query: { format, id, ...(reveal === true && { reveal: '1' as const }) },
        }),
      );
    },
  });
}

export const useExport = ({ cluster, id }: FollowedExport) =>
  useRun('clusters/[cluster]/exports', cluster, id, { pollMaxMs });
