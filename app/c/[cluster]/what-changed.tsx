'use client';

import { GitCompareArrows } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import type { WhatChangedDialogProps, WhatChangedProps } from '@/components/metrics/what-changed/period';
import { Button } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';

const Dialog = lazyComponent(() =>
  import('@/components/metrics/what-changed/dialog').then((module) => module.WhatChangedDialog),
);
const RecentChanges = lazyComponent(() =>
  import('@/components/changes/recent-changes').then((module) => module.RecentChanges),
);

export function WhatChangedDialog(props: WhatChangedDialogProps) {
  return <Dialog {...props} Changes={RecentChanges} />;
}

export function WhatChanged(props: WhatChangedProps) {
  const t = useTranslations('metrics.changed');
  // Null until the first use, when the dialog's code loads.
  const [isOpen, setOpen] = useState<boolean | null>(null);
  return (
    <>
      <Button icon={GitCompareArrows} onClick={() => setOpen(true)}>
        {t('title')}
      </Button>
      {isOpen !== null && <WhatChangedDialog {...props} open={isOpen} onOpenChange={setOpen} />}
    </>
  );
}
