import { useMutation, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import type { snapshotClusterId } from '@/lib/api/snapshots';
import { api, apiKey } from './api';
import { refetchClusters } from './settings';
import { uploadInParts } from './uploads';

/** Not imported, because the API module would add its parser to the bundle. */
export const snapshotId: typeof snapshotClusterId = 'snapshot';

/** Nothing that was read from one snapshot may be shown for the next. */
function forgetSnapshot(client: QueryClient): Promise<void> {
  const [clusters] = apiKey('GET clusters');
  client.removeQueries({
    predicate: ({ queryKey }) => queryKey[0] !== clusters && queryKey[1] === snapshotId,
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
        return api('PUT settings/snapshot', { query: { name: file.name, size: file.size, at }, ...part });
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
    mutationFn: () => api('DELETE settings/snapshot'),
    onSuccess: () => forgetSnapshot(client),
  });
}
