'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { allPermissions } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import { formatList } from '@/lib/base/format';

/** Describes an ACL in one sentence per entry. */
export function AclSentence({ entries }: { readonly entries: readonly AclEntry[] }) {
  const t = useTranslations('acl.sentence');
  const { locale } = useDisplay();
  const who = ({ scheme, id }: AclEntry): string => {
    if (scheme === 'world') return t('everyone');
    if (scheme === 'auth') return t('console');
    // A digest id is `user:hash`. The hash is of no use to the reader.
    if (scheme === 'digest') return id.split(':')[0] ?? id;
    return scheme === 'ip' ? t('address', { id }) : id;
  };
  return (
    <p className="border-b border-line px-3 py-2 text-sm wrap-anywhere">
      {entries
        .filter(({ permissions }) => permissions.length > 0)
        .map((entry) =>
          entry.permissions.length === allPermissions.length
            ? t('all', { who: who(entry) })
            : t('some', {
                who: who(entry),
                what: formatList(
                  allPermissions.filter((name) => entry.permissions.includes(name)).map((name) => t(name)),
                  locale,
                ),
              }),
        )
        .join(' ')}
    </p>
  );
}
