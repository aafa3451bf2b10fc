'use client';

import { useEffect, useState } from 'react';
import type { DubboService } from '@/lib/api/dubbo-service';
import {
  consumerFields,
  keyPartMax,
  requestOfKey,
  serviceOfProviders,
} from '@/lib/api/applications/dubbo-keys';
import { useDubboService } from '@/lib/queries/lenses';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useServiceRequest } from './use-service-request';

export interface ServiceState {
  /** Null if the path is not that of a Dubbo interface's providers, and undefined until that is known. */
  readonly service: DubboService | null | undefined;
  /** The error of the last request. */
  readonly error: Error | null;
  readonly retry: () => void;
}

/** A deployment changes a list many times a second. */
const pauseMs = 300;

function usePaced(mark: string): string {
  const [paced, setPaced] = useState(mark);
  const [isPaused, setPaused] = useState(false);
  if (!isPaused && paced !== mark) {
    setPaced(mark);
    setPaused(true);
  }
  useEffect(() => {
    const timer = isPaused ? setTimeout(() => setPaused(false), pauseMs) : undefined;
    return () => clearTimeout(timer);
  }, [isPaused]);
  return paced;
}

/**
 * Loads the diagnosis of a Dubbo interface, and reloads it when `mark` changes with the list of providers. There is none at
 * a point in time, because the history may lack the znodes that it is computed from.
 */
export function useService(cluster: string, path: string, mark: string): ServiceState {
  const [{ key, ...asked }] = useServiceRequest();
  const place = serviceOfProviders(path);
  const isRead = usePointInTime() === null && place !== null;
  const fields = consumerFields.map((field) => [field, asked[field]?.slice(0, keyPartMax)] as const);
  const request =
    key !== null && requestOfKey(key)?.name === place?.name ? { key, ...Object.fromEntries(fields) } : {};
  const { data, error, refetch } = useDubboService(
    cluster,
    isRead ? { path, ...request } : null,
    usePaced(mark),
  );
  return { service: isRead ? data?.service : null, error, retry: () => void refetch() };
}
