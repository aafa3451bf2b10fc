'use client';

import { Bookmark } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { lazyComponent } from '@/components/ui/lazy';
import type { SavedPathsProps } from './saved-paths-list';

const SavedPathsPopup = lazyComponent(() =>
  import('./saved-paths-list').then((module) => module.SavedPathsList),
);

export function SavedPathsButton({ cluster, onGo }: SavedPathsProps) {
  const t = useTranslations('places');
  const [open, setOpen] = useState(false);
  return (
    <>
      <IconButton icon={Bookmark} label={t('title')} onClick={() => setOpen(true)} />
      <Dialog open={open} onOpenChange={setOpen} title={t('title')}>
        <SavedPathsPopup
          cluster={cluster}
          onGo={(path) => {
            setOpen(false);
            onGo(path);
          }}
        />
      </Dialog>
    </>
  );
}
