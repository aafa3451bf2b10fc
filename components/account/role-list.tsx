'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import type { AccessRole } from '@/lib/api/access';

const order = ['grants', 'path', 'right', 'cluster', 'who', null] as const;

/** Lists roles, starting with those that come closest to granting the permission. */
export function RoleList({ roles }: { readonly roles: readonly AccessRole[] }) {
  const sorted = [...roles].sort(
    (left, right) =>
      order.indexOf(left.verdict) - order.indexOf(right.verdict) ||
      Number(left.by.length === 0) - Number(right.by.length === 0),
  );
  return (
    <ul>
      {sorted.map((role) => (
        <RoleRow key={role.name} role={role} />
      ))}
    </ul>
  );
}

function RoleRow({ role }: { readonly role: AccessRole }) {
  const t = useTranslations('account.rights');
  const { name, by, who, can, clusters, paths, verdict } = role;
  const applies = by.length > 0;
  const names = (applies ? by : (who ?? []))
    .map((entry) => (entry === '*' ? t('everybody') : entry))
    .join(', ');
  return (
    <li className={cx('border-b border-line px-3 py-2 text-sm last:border-b-0', !applies && 'text-ink-3')}>
      <p className="flex flex-wrap items-center gap-x-2 gap-y-1">
        <span className={cx('font-medium', applies && 'text-ink')}>{name}</span>
        <span className="text-xs text-ink-3">{t(applies ? 'heldBy' : 'isFor', { names })}</span>
        {verdict !== null && (
          <Badge tone={verdict === 'grants' ? 'good' : 'neutral'}>{t(`verdict.${verdict}`)}</Badge>
        )}
      </p>
      <p className="mt-0.5 text-ink-2">{can.map((right) => t(`names.${right}`)).join(' · ')}</p>
      <p className="mt-0.5 text-xs break-words text-ink-3">
        {clusters === null ? t('everywhere') : clusters.join(', ')}
        {paths !== null && <span className="font-mono"> {paths.join(' ')}</span>}
      </p>
    </li>
  );
}
