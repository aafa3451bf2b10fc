'use client';

import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { useNow } from '@/components/ui/now';
import type { MemberRole, MemberView } from '@/lib/api/overview';
import { formatAge } from '@/lib/base/format';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { MemberStateBadge } from './member-state-badge';

const roles: readonly MemberRole[] = ['leader', 'follower', 'observer', 'standalone', 'readOnly'];

export interface SharedAddressPanelProps {
  readonly cluster: string;
  readonly member: MemberView;
}

/** The roles that have answered at an address that leads to several members. It does not identify the members. */
export function SharedAddressPanel({ cluster, member: { name, answers = [] } }: SharedAddressPanelProps) {
  const t = useTranslations('overview.address');
  const { locale } = useDisplay();
  const now = useNow();
  const { mayChangeSettings } = useVisitor();
  const isEditable = useCluster(cluster)?.source === 'form' && mayChangeSettings;
  const sorted = roles.flatMap((role) => answers.filter((one) => one.role === role));
  return (
    <section
      aria-label={t('label', { address: name })}
      className="rounded-base border border-line bg-surface"
    >
      <p className="flex flex-wrap items-baseline gap-x-4 px-3 py-2">
        <span className="font-mono text-xs font-semibold wrap-anywhere">{name}</span>{' '}
        <span className="grow text-ink-2">{t('several')}</span>{' '}
        <Link
          href={(isEditable ? pagePaths.editCluster : pagePaths.members)(cluster)}
          className="link min-h-6"
        >
          {t('add')}
        </Link>
      </p>
      {sorted.length > 0 && (
        <ul className="divide-y divide-line border-t border-line">
          {sorted.map(({ role, at, version }) => (
            <li key={role} className="flex items-center gap-x-4 px-3 py-2">
              <span className="w-24 shrink-0 sm:w-36">
                <MemberStateBadge state={role} />
              </span>{' '}
              <span className="tnum grow text-ink-2" suppressHydrationWarning>
                {t('answered', { age: formatAge(at, now, locale) })}
              </span>{' '}
              <span className="text-xs text-ink-2">{version}</span>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
