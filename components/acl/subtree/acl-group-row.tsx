'use client';

import { Pencil } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { IconButton } from '@/components/ui/button';
import { VisibleText } from '@/components/ui/visible-text';
import type { AclIdentity } from '@/lib/api/acl-change';
import type { AclGroup } from '@/lib/api/acl-scans';
import { hasMaskedHash, isEveryone, rangeNotesOf } from '../acl-access';
import { useAccessWords } from '../acl-summary';
import type { AclChangeForm } from '../change-form';
import { accessOfGroup, entriesText, isOpenGroup, isSimplified } from './group-access';
import { PathList } from './path-list';

/** Opens the dialog that grants and revokes. Null if the user cannot change the subtree. */
export type OpenChange = ((form: Partial<AclChangeForm>) => void) | null;

interface AclGroupRowProps {
  readonly cluster: string;
  readonly group: AclGroup;
  readonly markOf: (identity: AclIdentity) => string | null;
  readonly onChange: OpenChange;
}

/** One distinct ACL in plain words, with its number of znodes and the topmost paths that have it. */
export function AclGroupRow({ cluster, group, markOf, onChange }: AclGroupRowProps) {
  const t = useTranslations('aclScan.groups');
  const summary = useTranslations('acl.summary');
  const { nameOf, sentence } = useAccessWords();
  const { acl, everyone } = group;
  const grants = accessOfGroup(group);
  const forAll = acl.filter(isEveryone);
  const rangeNotes = rangeNotesOf(acl).map((key) => summary(key));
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
          const { scheme, id, permissions } = entry;
          const mark = markOf(entry);
          const name = mark === null ? nameOf(entry) : t('withHash', { name: nameOf(entry), mark });
          // The `x` of a masked digest is not a real hash, so the form is prefilled with only `user:`.
          const identity = { scheme, id: hasMaskedHash(entry) ? id.slice(0, -1) : id };
          return (
            <p
              key={`${scheme}:${id} ${hasMaskedHash(entry) ? index : ''}`}
              className="flex items-center gap-1"
            >
              <span className="min-w-0">{sentence(name, permissions)}</span>
              {onChange !== null && (
                <IconButton
                  icon={Pencil}
                  label={t('change', { name })}
                  onClick={() => onChange({ identity })}
                />
              )}
            </p>
          );
        })}
        <p>
          {sentence(summary(grants.length === 0 ? 'who.everyone' : 'who.others'), everyone)}{' '}
          {rangeNotes.join(' ')} {isByAdmin && t('byAdmin')}
        </p>
        {isSimplified(group) && (
          <p className="text-xs">
            <VisibleText text={t('entries', { entries: entriesText(group, markOf) })} />
          </p>
        )}
        <PathList cluster={cluster} places={group} label={t('starts')} />
      </div>
    </li>
  );
}
