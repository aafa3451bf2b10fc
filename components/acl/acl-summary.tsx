'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useIdentityName } from '@/components/ui/acl-change';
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
  const nameOf = useIdentityName();
  const sentence = (name: string, permissions: readonly PermissionName[]): ReactNode =>
    t.rich(
      permissions.length === allPermissions.length ? 'all' : permissions.length === 0 ? 'none' : 'some',
      {
        who: () => (
          <span className="font-semibold text-ink">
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
  const { grants: all, others, hasNoAdmin } = accessOf(entries, isDraft);
  const grants = all.filter(({ permissions }) => permissions.length > others.length);
  return (
    <div className={className}>
      <p className="wrap-anywhere">
        {isDraft && `${t('draftTitle')} `}
        {grants.map((grant) => (
          <span key={`${grant.scheme}:${grant.id}`}>{sentence(nameOf(grant, all), grant.permissions)} </span>
        ))}
        {sentence(t(grants.length === 0 ? 'who.everyone' : 'who.others'), others)}
        {rangeNotesOf(entries).map((key) => ` ${t(key)}`)}
      </p>
      {hasNoAdmin && <p className="text-sm text-warn-text">{t('noAdmin')}</p>}
    </div>
  );
}
