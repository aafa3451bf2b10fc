'use client';

import { PencilLine } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useDiscard } from '@/components/editing/use-discard';
import { useClusterDrafts } from '@/components/editing/use-draft';
import { Button } from '@/components/ui/button';
import { NoticeBar } from './notice-bar';

/** Lists the drafts of a znode that cannot be shown, so that they can still be discarded. */
export function StrandedDrafts({ cluster, path }: { readonly cluster: string; readonly path: string }) {
  const t = useTranslations('editing');
  const discard = useDiscard();
  return useClusterDrafts(cluster)
    .filter((draft) => draft.path === path)
    .map((draft) => (
      <NoticeBar
        key={draft.part}
        tone="accent"
        icon={PencilLine}
        title={t('drafts.kept', { part: t(`drafts.parts.${draft.part}`) })}
        actions={<Button onClick={() => discard(draft)}>{t('discard')}</Button>}
      >
        {t('drafts.keptNext')}
      </NoticeBar>
    ));
}
