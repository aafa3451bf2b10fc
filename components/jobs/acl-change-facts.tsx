'use client';

import { Globe } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useReadablePath } from '@/components/ui/readable-path';
import { VisibleText } from '@/components/ui/visible-text';
import type { AclChangeFacts as Facts, AclGroup, AclGroupEntry } from '@/lib/api/acl-change';
import { allPermissions, samePermissions } from '@/lib/api/acl-rules';
import type { PermissionName } from '@/lib/api/common';
import { Warning } from './warning';

/** Shows what a grant or revocation does to each distinct ACL. */
export function AclChangeFacts({ facts }: { readonly facts: Facts }) {
  const t = useTranslations('jobs.aclChange');
  const { groups, ungrouped, stillOpen, ephemerals } = facts;
  return (
    <>
      {groups.length > 0 && (
        <div className="flex flex-col gap-1">
          <ul
            aria-label={t('groups')}
            tabIndex={0}
            className="max-h-64 divide-y divide-line overflow-auto rounded-base border border-line"
          >
            {groups.map((group) => (
              <Group key={group.paths[0]} group={group} />
            ))}
          </ul>
          <p className="text-xs text-ink-3">
            {ungrouped > 0 && <>{t('ungrouped', { count: ungrouped })} </>}
            {ephemerals > 0 && <>{t('ephemerals', { count: ephemerals })} </>}
            {t('newZnodes')}
          </p>
        </div>
      )}
      <Warning
        icon={Globe}
        count={stillOpen.count}
        words={t('stillOpen', { count: stillOpen.count })}
        next={t('stillOpenNext')}
      >
        {stillOpen.listed.map((path) => ({ path, note: null }))}
      </Warning>
    </>
  );
}

function Group({ group: { count, paths, entries, moreEntries } }: { readonly group: AclGroup }) {
  const t = useTranslations('jobs.aclChange');
  const readable = useReadablePath();
  return (
    <li className="px-3 py-2">
      <p className="flex items-baseline gap-2">
        <span className="tnum shrink-0 font-medium">{t('group', { count })}</span>
        <span className="min-w-0 font-mono text-xs wrap-anywhere text-ink-3">
          {[...paths.map((path) => readable(path)), ...(count > paths.length ? ['…'] : [])].join(', ')}
        </span>
      </p>
      <ul className="mt-1 flex flex-col gap-0.5 text-xs">
        {entries.map((entry, index) => (
          <Entry key={index} entry={entry} />
        ))}
        {moreEntries > 0 && <li className="text-ink-3">{t('moreEntries', { count: moreEntries })}</li>}
      </ul>
    </li>
  );
}

function Entry({ entry: { scheme, id, password, before, after } }: { readonly entry: AclGroupEntry }) {
  const t = useTranslations('jobs.aclChange');
  const acl = useTranslations('acl');
  const isSame = samePermissions(before, after);
  const textOf = (permissions: readonly PermissionName[]): string =>
    allPermissions
      .filter((name) => permissions.includes(name))
      .map((name) => acl(`permissionNames.${name}`))
      .join(', ') || t('noEntry');
  const tone = before.every((name) => after.includes(name)) ? 'text-good-text' : 'text-danger-text';
  return (
    <li className={cx('flex flex-wrap justify-between gap-x-4', isSame && 'text-ink-3')}>
      <span className="min-w-0 wrap-anywhere">
        {scheme === 'auth' ? (
          acl('summary.who.auth')
        ) : (
          <span className="font-mono">
            <VisibleText text={`${scheme}:${id}`} />
          </span>
        )}{' '}
        {password !== undefined && t('password', { number: String(password) })}
      </span>
      <span>
        {textOf(before)}
        {!isSame && <span className={cx('font-medium', tone)}> → {textOf(after)}</span>}
      </span>
    </li>
  );
}
