'use client';

import { parseAsString, useQueryState } from 'nuqs';
import { useId, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { SearchInput } from '@/components/ui/input';
import { identityText } from '@/lib/api/acl-findings';
import type { AclScanView } from '@/lib/api/acl-scans';
import { AclGroupRow, type OpenChange } from './acl-group-row';
import { groupsOfIdentity, hashMarks } from './group-access';

const pageSize = 50;
const suggestionsMax = 200;

const filterParser = parseAsString.withDefault('').withOptions({ history: 'replace', throttleMs: 200 });
export const useIdentityFilter = () => useQueryState('identity', filterParser);

interface AclGroupsProps {
  readonly cluster: string;
  readonly view: AclScanView;
  /** Scans again, and lists the ACLs of only this identity, or of all. */
  readonly onScan: (identity: string | undefined) => void;
  readonly onChange: OpenChange;
}

/** Lists the distinct ACLs of a subtree, with a filter by identity. */
export function AclGroups({ cluster, view, onScan, onChange }: AclGroupsProps) {
  const t = useTranslations('aclScan.groups');
  const heading = useId();
  const suggestions = useId();
  const [typed, setFilter] = useIdentityFilter();
  const [count, setCount] = useState(pageSize);
  const filter = typed.trim();
  const { acls, unlisted, identity } = view;
  const markOf = useMemo(() => hashMarks(acls), [acls]);
  const identities = useMemo(
    () => [...new Set(acls.flatMap(({ acl }) => acl.map(identityText)))].sort(),
    [acls],
  );
  const groups = groupsOfIdentity(acls, filter);
  const isRunning = view.state === 'running';
  const znodes = groups.reduce((sum, group) => sum + group.znodes, 0);
  return (
    <section aria-labelledby={heading} className="flex flex-col gap-2">
      <div className="flex flex-wrap items-center gap-2">
        <p id={heading} className="grow text-sm font-medium">
          {isRunning
            ? t('soFar')
            : t(filter === '' ? 'title' : 'filtered', { count: groups.length, all: acls.length, znodes })}
        </p>
        <SearchInput
          label={t('filter')}
          list={suggestions}
          value={typed}
          className="w-full sm:w-56"
          onChange={(event) => void setFilter(event.target.value || null)}
        />
        <datalist id={suggestions}>
          {identities
            .filter((text) => text.includes(filter))
            .slice(0, suggestionsMax)
            .map((text) => (
              <option key={text} value={text} />
            ))}
        </datalist>
      </div>
      {!isRunning && (unlisted > 0 || identity !== null) && (
        <div className="flex flex-wrap items-center gap-2 rounded-base bg-sunken px-3 py-2 text-sm wrap-anywhere">
          <p className="min-w-0 grow basis-64">
            {identity !== null && t('only', { identity })}{' '}
            {unlisted > 0 && t('unlisted', { count: unlisted })}
          </p>
          {filter !== (identity ?? '') && (
            <Button onClick={() => onScan(filter || undefined)}>
              {t(filter === '' ? 'scanAll' : 'scanIdentity')}
            </Button>
          )}
        </div>
      )}
      {groups.length > 0 && (
        <ul aria-labelledby={heading} className="divide-y divide-line rounded-base border border-line">
          {groups.slice(0, count).map((group) => (
            <AclGroupRow
              key={JSON.stringify(group.acl)}
              cluster={cluster}
              group={group}
              markOf={markOf}
              onChange={onChange}
            />
          ))}
        </ul>
      )}
      {filter !== '' && <p className="text-xs text-ink-2">{t('filterHelp')}</p>}
      {groups.length > count && (
        <Button className="self-start" onClick={() => setCount(count + pageSize)}>
          {t('more', { count: groups.length - count })}
        </Button>
      )}
    </section>
  );
}
