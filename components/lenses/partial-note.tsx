'use client';

import { EyeOff } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';

interface PartialNoteProps {
  readonly cluster: string;
  readonly subject: 'problems' | 'checks' | 'applications';
}

/** Says that a list may be incomplete for this user. It appears whether or not anything is hidden, so it reveals nothing. */
export function PartialNote({ cluster, subject }: PartialNoteProps) {
  const t = useTranslations('lenses.partial');
  if (usePermissions(cluster).hasAll('read')) return null;
  return (
    <p role="note" className="flex items-start gap-2 text-sm text-ink-2">
      <EyeOff aria-hidden size={14} className="mt-[3px] shrink-0 text-ink-3" />
      <span>
        {t(subject)}{' '}
        <Link href={pagePaths.rights({ cluster })} className="link">
          {t('permissions')}
        </Link>
      </span>
    </p>
  );
}
