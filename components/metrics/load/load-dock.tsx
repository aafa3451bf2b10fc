'use client';

import { ChevronDown, ChevronUp } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useEffect, useId, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Skeleton } from '@/components/ui/panel';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { MetricsState } from '../use-metrics-state';
import { selectionOf } from './selection';
import { usePeriodText } from './use-period-text';

const LoadLists = dynamic(() => import('./load-lists').then((module) => module.LoadLists), {
  ssr: false,
  loading: () => <Skeleton className="m-3 h-40" />,
});

interface LoadDockProps {
  readonly cluster: string;
  readonly state: MetricsState;
  readonly metrics: MetricsResponse;
}

/** Stays at the bottom of the window, so that it is in view beside any chart and moves none. A selection opens it. */
export function LoadDock({ cluster, state, metrics }: LoadDockProps) {
  const t = useTranslations('load');
  const periodText = usePeriodText();
  const id = useId();
  const dock = useScrollPadding();
  const selection = selectionOf(state, metrics);
  const { kind, from, to } = selection;
  const key = kind === 'range' ? '' : `${state.from} ${state.to} ${state.at}`;
  const [choice, setChoice] = useState({ key, isOpen: key !== '' });
  if (choice.key !== key) setChoice({ key, isOpen: key !== '' });
  const { isOpen } = choice;
  const period = periodText({ from: from ?? metrics.from, to: to ?? metrics.to });
  return (
    <section
      ref={dock}
      aria-labelledby={id}
      className="sticky bottom-0 z-20 overflow-clip rounded-base border border-line-strong bg-surface shadow-lift"
    >
      <header className="flex flex-wrap items-center gap-x-2 p-1">
        <h2 id={id}>
          <Button
            tone="quiet"
            icon={isOpen ? ChevronDown : ChevronUp}
            aria-expanded={isOpen}
            onClick={() => setChoice({ key, isOpen: !isOpen })}
          >
            {t('title')}
          </Button>
        </h2>
        <p role="status" className="tnum px-2 text-xs text-ink-2">
          {isOpen || kind !== 'range' ? t(`selections.${kind}`, { period }) : t('hint')}
        </p>
      </header>
      {isOpen && (
        // It is focusable, so that the keyboard can scroll it while it has no link.
        <div
          tabIndex={0}
          role="group"
          aria-labelledby={id}
          className="max-h-[42dvh] overflow-y-auto border-t border-line focus-visible:-outline-offset-2"
        >
          <LoadLists cluster={cluster} selection={selection} />
        </div>
      )}
    </section>
  );
}

/** Keeps the browser from scrolling a focused chart to a place behind the dock. */
function useScrollPadding() {
  const dock = useRef<HTMLElement>(null);
  useEffect(() => {
    const element = dock.current!;
    const { style } = element.closest('main')!;
    const observer = new ResizeObserver(() => (style.scrollPaddingBottom = `${element.offsetHeight}px`));
    observer.observe(element);
    return () => {
      observer.disconnect();
      style.scrollPaddingBottom = '';
    };
  }, []);
  return dock;
}
