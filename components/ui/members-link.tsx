'use client';

import { useParams } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { pagePaths } from '@/lib/queries/paths';
import { Link } from './link';

/** Follows a short note that something could not be read. Advice on the server's settings is on the Members page. */
export function MembersLink() {
  const t = useTranslations('common.readingNotes');
  const cluster = useParams<{ cluster?: string }>()?.cluster;
  if (cluster === undefined) return null;
  return (
    <Link href={pagePaths.members(decodeURIComponent(cluster))} className="link">
      {t('members')}
    </Link>
  );
}
