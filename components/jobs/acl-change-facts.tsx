'use client';

import { useTranslations } from 'use-intl';
import { Note } from '@/components/review/note';
import { AclChanges } from '@/components/ui/acl-change';
import { useReadablePath } from '@/components/ui/readable-path';
import type { AclChangeFacts as Facts, AclGroup } from '@/lib/api/acl-change';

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
      {groups.length > 0 && unknownSchemes.length > 0 && (
        <Note
          text={t('unknownSchemes', { count: unknownSchemes.length })}
          paths={unknownSchemes}
          next={t('unknownSchemesNext')}
        />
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
    count > 0 && (
      <Note text={t('stillOpen', { count })} paths={listed} next={advice.join(' ') || t('stillOpenNext')} />
    )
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
    count > 0 && (
      <Note
        text={t(write === 0 ? 'admin' : admin === 0 ? 'write' : 'both', { admin, write })}
        next={admin === 0 ? t('next') : `${t('next')} ${t('superuser')}`}
        paths={listed.map(({ path, permissions }) => ({
          path,
          note: permissions.map((name) => acl(`permissionNames.${name}`)).join(', '),
        }))}
      />
    )
  );
}

function Group({ group: { count, paths, entries, moreEntries } }: { readonly group: AclGroup }) {
  const t = useTranslations('jobs.aclChange');
  const readable = useReadablePath();
  const sideOf = (side: 'before' | 'after') =>
    entries.map(({ scheme, id, hashMark: mark, password, [side]: permissions }) => {
      const which =
        mark === undefined ? password && t('password', { number: String(password) }) : t('hash', { mark });
      return { scheme, id: which ? `${id.split(':')[0]} ${which}` : id, permissions };
    });
  return (
    <li className="px-3 py-2">
      <AclChanges before={sideOf('before')} after={sideOf('after')} />
      <p className="flex items-baseline gap-2">
        <span className="tnum shrink-0 text-xs text-ink-2">{t('group', { count })}</span>
        <span className="min-w-0 font-mono text-xs wrap-anywhere text-ink-3">
          {[...paths.map((path) => readable(path)), ...(count > paths.length ? ['…'] : [])].join(', ')}
        </span>
      </p>
      {moreEntries > 0 && <p className="text-xs text-ink-3">{t('moreEntries', { count: moreEntries })}</p>}
    </li>
  );
}
