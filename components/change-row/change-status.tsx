'use client';

import { CircleHelp, CircleX } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import type { ChangeRow } from '@/lib/api/changes';
import { visibleName } from '@/lib/base/visible-name';
import { pagePaths } from '@/lib/queries/paths';
import { useClock } from './use-clock';

/** Links an undone change to its undo. */
export function UndoneLink({ cluster, change }: { readonly cluster: string; readonly change: ChangeRow }) {
  const t = useTranslations('changes.status');
  const clock = useClock();
  const { undoneBy, undone } = change;
  if (undoneBy === null) return null;
  // The user may not see the undo.
  if (undone === undefined) return t('undone');
  // Seconds would not fit, and the link leads to the exact time.
  const time = clock(undone.at).replace(/:\d\d$/, '');
  const text =
    undone.name === null ? t('undoneAt', { time }) : t('undoneBy', { who: visibleName(undone.name), time });
  return (
    <Link href={pagePaths.change(cluster, undoneBy)} title={text} className="link truncate">
      {text}
    </Link>
  );
}

/** A change that succeeded has no badge. */
export function OutcomeBadge({ change }: { readonly change: ChangeRow }) {
  const t = useTranslations('changes.status');
  const { outcome, code, message, recorded, items, planned } = change;
  if (planned !== undefined)
    return (
      <Badge tone="warn" title={code === 'STOPPED' ? t('stopped') : undefined}>
        {t('share', { done: items ?? 0, total: planned })}
      </Badge>
    );
  if (outcome === 'done') return null;
  if (code === 'STOPPED') return <Badge title={message ?? undefined}>{t('stopped')}</Badge>;
  const isUncertain = recorded?.uncertain === true;
  const [icon, tone] =
    outcome === 'failed' ? ([CircleX, 'danger'] as const) : ([CircleHelp, 'warn'] as const);
  return (
    <Badge icon={icon} tone={tone} title={isUncertain ? t('uncertainWhy') : (message ?? undefined)}>
      {t(isUncertain ? 'uncertain' : outcome)}
    </Badge>
  );
}
