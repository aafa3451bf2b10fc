'use client';

import { usePathname } from 'next/navigation';
import type { ReactNode } from 'react';
import { ErrorState } from '@/components/ui/states';
import { ApiError } from '@/lib/api/errors';
import { usePermissions } from '@/lib/queries/permissions';
import { pageAt } from './pages';

export interface PermissionGateProps {
  readonly cluster: string;
  readonly children: ReactNode;
}

/** Renders the page, or one error if the user lacks its permission. Links can lead to pages that the rail hides. */
export function PermissionGate({ cluster, children }: PermissionGateProps) {
  const path = usePathname();
  const may = usePermissions(cluster);
  const right = pageAt(cluster, path)?.right;
  if (right === undefined || may.has(right)) return children;
  return <ErrorState error={new ApiError('FORBIDDEN', '', { right, cluster })} />;
}
