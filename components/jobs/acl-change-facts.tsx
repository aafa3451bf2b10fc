'use client';

import { CircleHelp, Globe, Lock } from 'lucide-react';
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
  const { groups, ungrouped, stillOpen, unheld, unknownSchemes = [], ephemerals } = facts;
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
      {groups.length > 0 && (
        <Warning
          icon={CircleHelp}
          count={unknownSchemes.length}
          words={t('unknownSchemes', { count: unknownSchemes.length })}
          next={t('unknownSchemesNext')}
        >
          {unknownSchemes.map((scheme) => ({ path: scheme, note: null }))}
        </Warning>
      )}
      {unheld !== undefined && <Unheld unheld={unheld} />}
      <StillOpen stillOpen={stillOpen} />
    </>
  );
}

function StillOpen({ stillOpen: { count, listed, holders = [], admins = [] } }: Pick<Facts, 'stillOpen'>) {
  const t = useTranslations('jobs.aclChange');
  const advice = [
    ...(holders.length > 0 ? [t('stillOpenHolders', { identities: holders.join(', ') })] : []),
    ...(admins.length > 0 ? [t('stillOpenAdmins', { identities: admins.join(', ') })] : []),
  ];
  return (
    <Warning
      icon={Globe}
      count={count}
      words={t('stillOpen', { count })}
      next={advice.join(' ') || t('stillOpenNext')}
    >
      {listed.map((path) => ({ path, note: null }))}
    </Warning>
  );
}

function Unheld({
  unheld: { count, admin, write, listed },
}: {
  readonly unheld: NonNullable<Facts['unheld']>;
}) {
  const t = useTranslations('jobs.aclChange.unheld');
  const acl = useTranslations('acl');
  return (
    <Warning
      icon={Lock}
      count={count}
      words={t(write === 0 ? 'admin' : admin === 0 ? 'write' : 'both', { admin, write })}
      next={admin === 0 ? t('next') : `${t('next')} ${t('superuser')}`}
    >
      {listed.map(({ path, permissions }) => ({
        path,
        note: permissions.map((name) => acl(`permissionNames.${name}`)).join(', '),
      }))}
    </Warning>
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

function Entry({ entry }: { readonly entry: AclGroupEntry }) {
  const { scheme, id, hashMark, password, before, after } = entry;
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
        {hashMark === undefined
          ? password !== undefined && t('password', { number: String(password) })
          : t('hash', { mark: hashMark })}
      </span>
      <span>
        {textOf(before)}
        {!isSame && <span className={cx('font-medium', tone)}> → {textOf(after)}</span>}
      </span>
    </li>
  );
}
