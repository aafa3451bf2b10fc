'use client';

import { useState } from 'react';
import type { NodeResponse } from '@/lib/api/znodes';

/** Returns the last successful read of the znode. It stays on screen after a deletion or error, so no edit is lost. */
export function useLastNode(path: string, node: NodeResponse | undefined): NodeResponse | undefined {
  const [last, setLast] = useState(node);
  if (node !== undefined && node !== last) setLast(node);
  const latest = node ?? last;
  return latest?.path === path ? latest : undefined;
}
