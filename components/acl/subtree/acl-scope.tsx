'use client';

import dynamic from 'next/dynamic';
import { parseAsStringLiteral, useQueryState } from 'nuqs';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Skeleton } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { usePointInTime } from '@/lib/queries/point-in-time';
import type { SubtreeAclsProps } from './subtree-acls';

const SubtreeAcls = dynamic(() => import('./subtree-acls').then((module) => module.SubtreeAcls), {
  ssr: false,
  loading: () => <Skeleton className="m-3 h-8" />,
});

const scopes = ['znode', 'subtree'] as const;
const scopeParser = parseAsStringLiteral(scopes).withDefault('znode').withOptions({ history: 'push' });

/** Switches between the znode's own ACL, which is `children`, and the summary of its subtree. */
export function AclScope({ children, ...subtree }: SubtreeAclsProps & { readonly children: ReactNode }) {
  const t = useTranslations('aclScan.scope');
  const [scope, setScope] = useQueryState('acl', scopeParser);
  // A scan reads the present tree.
  if (usePointInTime() !== null) return children;
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div className="px-3 pt-2 pb-1">
        <Segmented
          label={t('label')}
          value={scope}
          onChange={(next) => void setScope(next)}
          options={scopes.map((value) => ({ value, label: t(value) }))}
        />
      </div>
      <div className="min-h-0 grow">
        {scope === 'znode' ? children : <SubtreeAcls key={subtree.node.path} {...subtree} />}
      </div>
    </div>
  );
}
