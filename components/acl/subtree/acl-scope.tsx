'use client';

import { parseAsStringLiteral, useQueryState } from 'nuqs';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';
import { Skeleton } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { AclSummary } from '../acl-summary';
import type { SubtreeAclsProps } from './subtree-acls';

const SubtreeAcls = lazyComponent(
  () => import('./subtree-acls').then((module) => module.SubtreeAcls),
  () => <Skeleton className="m-3 h-8" />,
);

const scopes = ['znode', 'subtree'] as const;
const scopeParser = parseAsStringLiteral(scopes).withDefault('znode').withOptions({ history: 'push' });

/** Switches between the znode's own ACL, which is `children`, and the summary of its subtree. */
export function AclScope({ children, ...subtree }: SubtreeAclsProps & { readonly children: ReactNode }) {
  const t = useTranslations();
  const [scope, setScope] = useQueryState('acl', scopeParser);
  // A scan reads the present tree.
  const isPast = usePointInTime() !== null;
  const isSubtree = scope === 'subtree' && !isPast;
  const { acl, path } = subtree.node;
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div className="flex max-h-1/2 shrink-0 flex-row-reverse flex-wrap items-start justify-between gap-x-4 gap-y-1 overflow-auto px-3 pt-3 pb-1">
        {!isPast && (
          <Segmented
            label={t('aclScan.scope.label')}
            value={scope}
            onChange={(next) => void setScope(next)}
            options={scopes.map((value) => ({ value, label: t(`aclScan.scope.${value}`) }))}
          />
        )}
        {isSubtree && subtree.subtreeRefusal === null && (
          <Button onClick={() => subtree.onChangeSubtree({})}>{t('acl.change.open')}</Button>
        )}
        {/* Describes the stored ACL. A summary of the draft would change height, and move the grid under the pointer. */}
        {!isSubtree && acl && (
          <AclSummary entries={acl} isDraft={false} className="grow basis-64 py-1 text-md" />
        )}
      </div>
      <div className="min-h-0 grow">{isSubtree ? <SubtreeAcls key={path} {...subtree} /> : children}</div>
    </div>
  );
}
