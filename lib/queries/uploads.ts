import { useEffect, useRef, useState } from 'react';
import { useQuery } from '@tanstack/react-query';
import { ApiError, isApiError } from '@/lib/api/errors';
import type { JobRequest } from '@/lib/api/jobs';
import type { UploadView } from '@/lib/api/transfer';
import type { Encoding } from '@/lib/base/encodings';
import { api, apiQuery } from './api';
import { pause } from './pause';

/** Uploads import files of any size in parts. A part is small enough for proxies, and is retried on network errors. */

const firstBytes = 524_288;
const largestBytes = 8 * 1_048_576;
const smallestBytes = 65_536;
/** Parts grow while each takes less than this, so that the progress updates about once per second. */
const quickMs = 700;
/** Parts shrink if one takes longer than this, because some proxies abort a request after 30 s. */
const slowMs = 5_000;
const partTimeoutMs = 120_000;
const triesMax = 5;
const retryMs = 1_000;

export function nextPartBytes(size: number, tookMs: number, largest = largestBytes): number {
  if (tookMs < quickMs) return Math.min(size * 2, largest);
  return tookMs > slowMs ? Math.max(size / 2, smallestBytes) : size;
}

/** Returns the HTTP status if the error came from a proxy in front of the console. */
const proxyStatus = (error: unknown): unknown => (isApiError(error) ? error.details['status'] : undefined);

function isTransient(error: unknown): boolean {
  return isApiError(error, 'OUTCOME_UNKNOWN') || [408, 502, 503, 504].includes(Number(proxyStatus(error)));
}

interface Part {
  readonly bytes: Blob;
  readonly signal: AbortSignal;
  readonly timeoutMs: number;
}

/** `send` returns how many bytes the console has. */
export async function uploadInParts<View extends { readonly bytes: number }>(
  file: Blob,
  signal: AbortSignal,
  send: (at: number, part: Part, before: View | null) => Promise<View>,
): Promise<View> {
  let view: View | null = null;
  let size = firstBytes;
  let largest = largestBytes;
  for (let tries = 0; view === null || view.bytes < file.size;) {
    const at: number = view?.bytes ?? 0;
    const began = performance.now();
    try {
      const bytes = file.slice(at, at + size);
      view = await send(at, { bytes, signal, timeoutMs: partTimeoutMs }, view);
      tries = 0;
      size = nextPartBytes(size, performance.now() - began, largest);
    } catch (error) {
      if (signal.aborted) throw error;
      if (proxyStatus(error) === 413 && size > smallestBytes) {
        largest = size = size / 2;
        continue;
      }
      tries += 1;
      if (!isTransient(error) || tries >= triesMax) throw error;
      size = Math.min(size, nextPartBytes(size, performance.now() - began, largest));
      await pause(retryMs * tries);
    }
  }
  return view;
}

function upload(
  cluster: string,
  file: Blob,
  signal: AbortSignal,
  onProgress: (view: UploadView) => void,
): Promise<UploadView> {
  return uploadInParts<UploadView>(file, signal, async (at, part, before) => {
    const view = await (before === null
      ? api('POST clusters/[cluster]/uploads', { cluster, ...part })
      : api('PUT clusters/[cluster]/uploads/[id]', { cluster, id: before.id, query: { at }, ...part }));
    onProgress(view);
    return view;
  });
}

export function dropUpload(cluster: string, id: string): void {
  // Errors are ignored, because an upload expires after an hour anyway.
  void api('DELETE clusters/[cluster]/uploads/[id]', { cluster, id }).catch(() => undefined);
}

/** Deletes an import's upload once its plan is closed. The plan contains all of the file's data. */
export function dropUploadOf(cluster: string, request: JobRequest): void {
  if (request.kind === 'import' && request.upload !== undefined) dropUpload(cluster, request.upload);
}

/**
 * Reads a line of an upload in each possible encoding, and the root that it names in `encoding`. If that fails, the import
 * or the comparison reports the cause.
 */
export function useUploadText(
  cluster: string,
  id: string | undefined,
  language: string,
  encoding?: Encoding,
) {
  const queryOf = (query: { language: string } | { encoding: Encoding | undefined }) => ({
    ...apiQuery('GET clusters/[cluster]/uploads/[id]', { cluster, id: id ?? '', query }),
    staleTime: Infinity,
  });
  const lines = useQuery({ ...queryOf({ language }), enabled: id !== undefined });
  const head = useQuery({ ...queryOf({ encoding }), enabled: id !== undefined && encoding !== undefined });
  return { text: lines.data?.text, root: head.data?.root, isLoading: lines.isLoading || head.isLoading };
}

export interface Uploading {
  readonly file: File;
  readonly sent: number;
  /** Null until the upload is complete. */
  readonly view: UploadView | null;
  readonly error: Error | null;
}

/** Uploads one file. The upload is deleted on unmount, unless `take` was called. */
export function useUpload(cluster: string) {
  const [uploading, setUploading] = useState<Uploading | null>(null);
  const current = useRef<{ readonly abort: AbortController; id?: string } | null>(null);
  const drop = (): void => {
    current.current?.abort.abort();
    if (current.current?.id !== undefined) dropUpload(cluster, current.current.id);
    current.current = null;
  };
  const dropLast = useRef(drop);
  useEffect(() => {
    dropLast.current = drop;
  });
  useEffect(() => () => dropLast.current(), []);
  const start = async (file: File | null): Promise<UploadView | null> => {
    drop();
    setUploading(file && { file, sent: 0, view: null, error: null });
    if (file === null) return null;
    const own: { abort: AbortController; id?: string } = { abort: new AbortController() };
    current.current = own;
    const update = (more: Partial<Uploading>): void => {
      if (current.current === own) setUploading((now) => now && { ...now, ...more });
    };
    try {
      const view = await upload(cluster, file, own.abort.signal, ({ id, bytes }) => {
        own.id = id;
        update({ sent: bytes });
      });
      update({ view });
      return current.current === own ? view : null;
    } catch (error) {
      update({ error: error instanceof Error ? error : new ApiError('INTERNAL', String(error)) });
      return null;
    }
  };
  /** Hands the upload over to the import. */
  const take = (): void => {
    current.current = null;
  };
  return { uploading, start, take };
}
