'use client';

import { FolderTree } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { EmptyState } from '@/components/ui/states';
import { SavedPathsList, type SavedPathsProps } from './saved-paths-list';

/** Shows bookmarks and recent paths while no znode is selected. */
export function StartPane({ cluster, onGo }: SavedPathsProps) {
  const t = useTranslations('places');
  return (
    <section aria-label={t('start')} className="h-full overflow-y-auto bg-surface">
      <EmptyState icon={FolderTree} title={t('start')} className="!py-6">
        {t('startNext')}
      </EmptyState>
      <div className="mx-auto max-w-[640px] px-4 pb-6">
        <SavedPathsList cluster={cluster} onGo={onGo} />
      </div>
    </section>
  );
}
