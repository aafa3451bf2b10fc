'use client';

import { DatabaseBackup } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Time } from '@/components/ui/time';
import type { BackupProblem } from '@/lib/api/backups';
import { pagePaths } from '@/lib/queries/paths';

export interface BackupNotesProps {
  readonly cluster: string;
  readonly problems: readonly BackupProblem[];
}

export function BackupNotes({ cluster, problems }: BackupNotesProps) {
  const t = useTranslations('backups.problems');
  return problems.map(({ schedule, name, kind, message, lastGoodAt }) => (
    <section
      key={schedule}
      role="alert"
      className="flex flex-wrap items-start gap-x-3 gap-y-2 rounded-base border border-warn bg-warn-soft px-4 py-3"
    >
      <DatabaseBackup aria-hidden size={16} className="mt-0.5 shrink-0 text-warn-text" />
      <div className="min-w-0 grow basis-64">
        <p className="font-semibold">{t(kind, { name })}</p>
        {message !== null && <p className="break-words">{message}</p>}
        <p className="text-ink-2">
          {t(`${kind}Next`)}{' '}
          {lastGoodAt === null ? (
            t('noGood')
          ) : (
            <>
              {t('lastGood')} <Time at={lastGoodAt} />
            </>
          )}
        </p>
      </div>
      <Link href={pagePaths.backups(cluster)} className={buttonClass()}>
        {t('open')}
      </Link>
    </section>
  ));
}
