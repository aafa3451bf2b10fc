'use client';

import { ChevronDown, ChevronRight } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Skeleton } from '@/components/ui/panel';

export interface LifetimeChartsProps {
  readonly cluster: string;
  readonly member: string;
}

const LifetimeGrid = dynamic(() => import('./lifetime-grid').then((module) => module.LifetimeGrid), {
  ssr: false,
  loading: () => <Skeleton className="h-56" />,
});

/** One member's latency since its start or reset. Collapsed at first, because it says little about an incident. */
export function LifetimeCharts(props: LifetimeChartsProps) {
  const t = useTranslations('metrics.sinceReset');
  const [isOpen, setIsOpen] = useState(false);
  return (
    <div>
      <h2>
        <Button
          tone="quiet"
          icon={isOpen ? ChevronDown : ChevronRight}
          aria-expanded={isOpen}
          onClick={() => setIsOpen(!isOpen)}
        >
          {t('title')}
        </Button>
      </h2>
      {isOpen && <LifetimeGrid {...props} />}
    </div>
  );
}
