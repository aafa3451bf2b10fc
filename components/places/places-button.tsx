'use client';

import { Bookmark } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import type { PlacesProps } from './places-list';

const PlacesList = dynamic(() => import('./places-list').then((module) => module.PlacesList), { ssr: false });

/** Opens bookmarks and recent paths in a dialog. */
export function PlacesButton({ cluster, onGo }: PlacesProps) {
  const t = useTranslations('places');
  const [open, setOpen] = useState(false);
  return (
    <>
      <IconButton icon={Bookmark} label={t('title')} onClick={() => setOpen(true)} />
      <Dialog open={open} onOpenChange={setOpen} title={t('title')}>
        <PlacesList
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
