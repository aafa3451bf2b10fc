'use client';

import { Ban, Globe, Network, TriangleAlert, UserRound, type LucideIcon } from 'lucide-react';
import { useId, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { VisibleText } from '@/components/ui/visible-text';
import { allPermissions } from '@/lib/api/acl-rules';
import type { AclEntry, PermissionName } from '@/lib/api/common';
import { accessOf, rangeNotesOf } from './acl-access';

export interface AclSummaryProps {
  readonly entries: readonly AclEntry[];
  /** Whether the entries are unsaved. */
  readonly isDraft: boolean;
  readonly className?: string;
}

/** Returns functions that name an identity, and that say what it can do. */
export function useAccessWords() {
  const t = useTranslations('acl.summary');
  const { locale } = useDisplay();
  const nameOf = ({ scheme, id }: AclEntry): string => {
    if (scheme === 'auth') return t('who.auth');
    // A digest id is `user:hash`. The hash is of no use to the reader.
    if (scheme === 'digest') return t('who.digest', { id: id.split(':')[0] ?? id });
    return scheme === 'ip' || scheme === 'sasl' || scheme === 'x509'
      ? t(`who.${scheme}`, { id })
      : `${scheme}:${id}`;
  };
  const sentence = (name: string, permissions: readonly PermissionName[]): ReactNode =>
    t.rich(
      permissions.length === allPermissions.length ? 'all' : permissions.length === 0 ? 'none' : 'some',
      {
        who: () => (
          <span className="font-medium text-ink">
            <VisibleText text={name} />
          </span>
        ),
        what: new Intl.ListFormat(locale === 'en' ? 'en-GB' : locale).format(
          permissions.map((permission) => t(permission)),
        ),
      },
    );
  return { nameOf, sentence };
}

/** Says in plain words who can do what under an ACL. */
export function AclSummary({ entries, isDraft, className }: AclSummaryProps) {
  const t = useTranslations('acl.summary');
  const { nameOf, sentence } = useAccessWords();
  const heading = useId();
  const { grants, others, hasNoAdmin } = accessOf(entries, isDraft);
  return (
    <section aria-labelledby={heading} className={className}>
      <p id={heading} className="mb-1 text-xs font-medium text-ink-2">
        {t(isDraft ? 'draftTitle' : 'title')}
      </p>
      <ul className="flex flex-col gap-1 text-sm text-ink-2">
        {grants.map((grant) => (
          <Line key={`${grant.scheme}:${grant.id}`} icon={grant.scheme === 'ip' ? Network : UserRound}>
            {sentence(nameOf(grant), grant.permissions)}
          </Line>
        ))}
        <Line icon={others.length === 0 ? Ban : Globe}>
          {sentence(t(grants.length === 0 ? 'who.everyone' : 'who.others'), others)}
        </Line>
        {rangeNotesOf(entries).map((key) => (
          <Line key={key} icon={Network}>
            {t(key)}
          </Line>
        ))}
        {hasNoAdmin && (
          <Line icon={TriangleAlert} isWarning>
            {t('noAdmin')}
          </Line>
        )}
      </ul>
    </section>
  );
}

function Line(props: {
  readonly icon: LucideIcon;
  readonly isWarning?: boolean;
  readonly children: ReactNode;
}) {
  const { icon: Icon, isWarning = false } = props;
  return (
    <li className={cx('flex gap-2', isWarning && 'text-warn-text')}>
      <Icon aria-hidden size={14} className={cx('mt-[3px] shrink-0', !isWarning && 'text-ink-3')} />
      <span className="min-w-0 wrap-anywhere">{props.children}</span>
    </li>
  );
}
