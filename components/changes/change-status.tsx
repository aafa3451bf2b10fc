'use client';

import { CircleHelp, CircleX, Undo2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import type { ChangeRow } from '@/lib/api/changes';
import { pagePaths } from '@/lib/queries/paths';
import { useClock } from './use-clock';

export interface ChangeStatusProps {
  readonly cluster: string;
  readonly change: ChangeRow;
}

/** Whether there is anything to say. A change that simply succeeded has no status. */
export const hasStatus = ({ outcome, undoneBy, undoes }: ChangeRow): boolean =>
  outcome !== 'done' || undoneBy !== null || undoes !== null;

/** Says that a change failed, was undone, or is itself an undo. */
export function ChangeStatus({ cluster, change }: ChangeStatusProps) {
  const t = useTranslations('changes.status');
  const clock = useClock();
  const { outcome, message, undoneBy, undone, undoes } = change;
  if (undoneBy !== null) {
    const who = undone?.name ?? null;
    // Seconds would not fit, and the link leads to the exact time.
    const time = undone && clock(undone.at).replace(/:\d\d$/, '');
    const text =
      time === undefined
        ? t('undone')
        : who === null
          ? t('undoneAt', { time })
          : t('undoneBy', { who, time });
    return (
      <Link href={pagePaths.change(cluster, undoneBy)} title={text} aria-label={text} className="link">
        <span className="@max-[520px]:hidden">{text}</span>
        <span className="hidden @max-[520px]:inline">{t('undone')}</span>
      </Link>
    );
  }
  if (outcome !== 'done')
    return (
      <Badge
        icon={outcome === 'failed' ? CircleX : CircleHelp}
        tone={outcome === 'failed' ? 'danger' : 'warn'}
        title={message ?? undefined}
      >
        {t(outcome)}
      </Badge>
    );
  return (
    undoes !== null && (
      <span className="text-ink-3">
        <Undo2 aria-hidden size={12} className="mr-1 inline align-[-2px]" />
        {t('isUndo')}
      </span>
    )
  );
}
