import { cookies } from 'next/headers';
import type { ReactNode } from 'react';
import { clusterCookie, railCookie } from '@/components/layout/cookies';
import { AccountFrame } from './account-frame';

export default async function AccountLayout({ children }: { readonly children: ReactNode }) {
  const jar = await cookies();
  return (
    <AccountFrame
      lastCluster={jar.get(clusterCookie)?.value}
      railCollapsed={jar.get(railCookie)?.value === 'collapsed'}
    >
      {children}
    </AccountFrame>
  );
}
