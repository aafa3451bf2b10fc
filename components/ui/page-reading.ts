'use client';

import type { ReactNode } from 'react';
import { createRegistry } from './registry';

/** Data of a page that is not polled. The live indicator finds polled queries by itself. */
export interface PageReading {
  /** When it was read, if it is only read on request. The indicator then shows this time instead of "Live". */
  readonly at?: number | undefined;
  /** The user chose a point in time or a fixed range. */
  readonly isPast?: boolean;
  readonly busy?: boolean;
  readonly onRefresh?: () => void;
  /** Describes the load of a refresh, if it is considerable. */
  readonly cost?: string | undefined;
  /** Shown in the indicator's panel. */
  readonly details?: ReactNode;
}

export const { useRegister: usePageReading, useAll: usePageReadings } = createRegistry<PageReading>();
