'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import type { AclIdentity } from '@/lib/api/acl-findings';
import type { AclGroup } from '@/lib/api/acl-scans';
import { hasMaskedHash } from '../acl-access';
import { useAccessWords } from '../acl-summary';
import { accessOfGroup, isOpenGroup } from './group-access';
import { PathList } from './path-list';

interface AclGroupRowProps {
  readonly cluster: string;
  readonly group: AclGroup;
  readonly markOf: (identity: AclIdentity) => string | null;
}

/** One distinct ACL in plain words, with its number of znodes and the paths where it starts. */
export function AclGroupRow({ cluster, group, markOf }: AclGroupRowProps) {
  const t = useTranslations('aclScan.groups');
  const who = useTranslations('acl.summary.who');
  const { nameOf, sentence } = useAccessWords();
  const { acl, everyone } = group;
  const grants = accessOfGroup(group);
  const forAll = acl.filter(({ scheme, id }) => scheme === 'world' || (scheme === 'ip' && id.endsWith('/0')));
  const isByAddress = forAll.some(({ scheme }) => scheme === 'ip');
  const isByAdmin =
    forAll.length > 0 &&
    everyone.some((name) => !forAll.some(({ permissions }) => permissions.includes(name)));
  return (
    <li className="flex gap-x-3 px-3 py-1.5 max-sm:flex-col">
      <p className="flex shrink-0 items-center gap-x-2 self-start text-sm sm:w-28 sm:flex-col sm:items-start">
        <span className="tnum font-medium">{t('znodes', { count: group.znodes })}</span>
        {isOpenGroup(group) && <Badge tone="warn">{t('open')}</Badge>}
      </p>
      <div className="min-w-0 grow text-sm wrap-anywhere text-ink-2">
        {grants.map((entry, index) => {
          const mark = markOf(entry);
          return (
            <p key={`${entry.scheme}:${entry.id} ${hasMaskedHash(entry) ? index : ''}`}>
              {sentence(
                mark === null ? nameOf(entry) : t('withHash', { name: nameOf(entry), mark }),
                entry.permissions,
              )}
            </p>
          );
        })}
        <p>
          {sentence(who(grants.length === 0 ? 'everyone' : 'others'), everyone)}{' '}
          {isByAddress && t('byAddress')} {isByAdmin && t('byAdmin')}
        </p>
        <PathList cluster={cluster} places={group} label={t('starts')} />
      </div>
    </li>
  );
}
