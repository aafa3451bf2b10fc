'use client';

import { CircleStop, Radio } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { Popover } from '@/components/ui/popover';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { RecorderView } from '@/lib/api/recorder';
import { formatBytes, formatList, formatNumber } from '@/lib/base/format';
import { pagePaths } from '@/lib/queries/paths';
import { useSetRecorder } from '@/lib/queries/recorder';
import { usePermissions } from '@/lib/queries/permissions';
import { TechnicalReason } from './technical-reason';
import { BudgetNote } from '@/components/ui/budget-note';

export interface RecorderStateProps {
  readonly cluster: string;
  readonly view: RecorderView;
}

/** Names the recorder's state if that needs attention. The popover has details and the stop button. */
export function RecorderState({ cluster, view }: RecorderStateProps) {
  const t = useTranslations('recorder');
  const { state } = view;
  return (
    <Popover
      title={t(`states.${state}`)}
      trigger={
        state === 'level' ? (
          <IconButton icon={Radio} label={t('badge.level')} className="-ml-1.5" />
        ) : (
          <Button icon={Radio} tone="quiet" className="!text-warn-text">
            {t(`badge.${state}`)}
          </Button>
        )
      }
    >
      <RecorderFacts cluster={cluster} view={view} />
    </Popover>
  );
}

function RecorderFacts({ cluster, view }: RecorderStateProps) {
  const t = useTranslations('recorder');
  const { locale } = useDisplay();
  const set = useSetRecorder(cluster);
  const restore = useTranslations('restore');
  const permissions = usePermissions(cluster);
  const mayStop = permissions.hasAll('members');
  const { state, source, fault, reason, addresses, kept, isConfigured, behindSeconds, pause } = view;
  return (
    <div className="flex flex-col gap-2 text-sm text-ink-2">
      <p>{t(`next.${state}`)}</p>
      {state === 'lagging' && behindSeconds !== null && (
        <p className="tnum">{t('behindBy', { seconds: formatNumber(behindSeconds, locale) })}</p>
      )}
      {pause !== null && (
        <>
          <p>{t(`pauses.${pause.cause}`)}</p>
          <p>
            {t('resumes')} <Time at={pause.until} className="text-ink" />
          </p>
        </>
      )}
      {fault !== null && <p>{t(`faults.${fault}`)}</p>}
      <TechnicalReason reason={reason} />
      {source === 'watch' && <p>{t('byWatch')}</p>}
      {kept !== null && (
        <>
          <p>
            {t('reaches')} <Time at={kept.since} className="text-ink" />
          </p>
          {/* The size is hidden from users who see only part of the tree. */}
          {kept.bytes > 0 && (
            <p className="tnum">
              {t('kept', {
                count: formatNumber(kept.changes, locale),
                bytes: formatBytes(kept.bytes, locale),
                max: formatBytes(kept.bytesMax, locale),
                days: formatNumber(kept.days, locale),
              })}
            </p>
          )}
          <BudgetNote isLimited={kept.isLimitedByBudget} />
        </>
      )}
      {source === 'leader' && permissions.hasAll('backups') && (
        <Link href={pagePaths.backups(cluster)} className="link self-start">
          {restore('showSpan')}
        </Link>
      )}
      {addresses.length > 0 && (
        <p className="wrap-anywhere">{t('addresses', { addresses: formatList(addresses, locale) })}</p>
      )}
      {set.error !== null && <ErrorNote error={set.error} />}
      {isConfigured ? (
        <p>{t('configured')}</p>
      ) : (
        <Button
          icon={CircleStop}
          busy={set.isPending}
          disabled={!mayStop}
          onClick={() => set.mutate({ on: false })}
          className="self-start"
        >
          {t('stop')}
        </Button>
      )}
    </div>
  );
}
