import { useMutation, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import type { snapshotClusterId, SnapshotUploadView } from '@/lib/api/snapshots';
import { request } from './fetcher';
import { apiPaths } from './paths';
import { refetchClusters } from './settings';
import { uploadInParts } from './uploads';

/** Not imported, because the API module would add its parser to the bundle. */
export const snapshotId: typeof snapshotClusterId = 'snapshot';

/** Nothing that was read from one snapshot may be shown for the next. */
function forgetSnapshot(client: QueryClient): Promise<void> {
  client.removeQueries({
    predicate: ({ queryKey }) => queryKey[0] !== 'clusters' && queryKey.includes(snapshotId),
  });
  return refetchClusters(client);
}

/** Uploads a file and opens it. `sent` includes the last part, during which the file is loaded. */
export function useSnapshotUpload() {
  const client = useQueryClient();
  const [sent, setSent] = useState(0);
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);
  const upload = useMutation({
    mutationFn(file: File) {
      const { signal } = (running.current = new AbortController());
      return uploadInParts(file, signal, (at, part) => {
        setSent(at + part.bytes.size);
        const query = new URLSearchParams({ name: file.name, size: String(file.size), at: String(at) });
        return request<SnapshotUploadView>(`${apiPaths.settings('snapshot')}?${query}`, {
          method: 'PUT',
          ...part,
        });
      });
    },
    onSuccess: () => forgetSnapshot(client),
  });
  const cancel = (): void => {
    running.current?.abort();
    upload.reset();
  };
  return { upload, sent, cancel };
}

export function useSnapshotClosing() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => request(apiPaths.settings('snapshot'), { method: 'DELETE' }),
    onSuccess: () => forgetSnapshot(client),
  });
}
