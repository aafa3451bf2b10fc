'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useIdentityName, usePermissionList } from '@/components/ui/acl-change';
import { useReadablePath } from '@/components/ui/readable-path';
import { VisibleText } from '@/components/ui/visible-text';
import type { AccessRow, AccessStatement } from '@/lib/api/acl-change';
import { Note } from './note';

const rowsMax = 6;

export interface AccessNotesProps {
  readonly access: AccessStatement;
  /** The review already shows each ACL before and after, so only the warning is needed. */
  readonly isShown: boolean;
  /** The path that the review already names. */
  readonly path?: string | undefined;
}

/** Says who gains and who loses access, and warns if a protected znode is opened to everyone. */
export function AccessNotes({ access, isShown, path }: AccessNotesProps) {
  const t = useTranslations('review.access');
  const named = usePermissionList();
  const { count, rows, unlisted, unknown, opened } = access;
  return (
    <>
      {opened && (
        <Note
          role="alert"
          tone="danger"
          text={t('opened', { count: opened.count, what: named(opened.permissions) })}
          paths={opened.paths.join() === path ? [] : opened.paths}
        />
      )}
      {!isShown && rows.length > 0 && (
        <Note
          tone="note"
          text={t('title', { count })}
          next={unlisted > 0 && t('unlisted', { count: unlisted })}
        >
          <Rows label={t('list')} access={access} />
        </Note>
      )}
      {unknown > 0 && <Note tone="note" text={t('unknown', { count: unknown })} />}
    </>
  );
}

/** Lists the identities that have less or more access to the new znodes than to their parent. */
export function ParentAccessNote({
  access,
  isAclShown,
}: {
  readonly access: AccessStatement;
  readonly isAclShown: boolean;
}) {
  const t = useTranslations('review');
  const { count, unlisted, unknown } = access;
  const gains = access.rows.filter(({ verb }) => verb === 'gains');
  // A `keeps` row is dropped if the ACL is shown anyway, or if the identity already has a `gains` row.
  const rows = access.rows.filter(
    ({ verb, id }) => verb !== 'keeps' || !(isAclShown || gains.some((row) => row.id === id)),
  );
  // It is normal to protect a subtree below an open parent, so a loss for `world` alone is not a warning.
  const isUsual = rows.every(
    ({ scheme, verb }) => verb === 'keeps' || (scheme === 'world' && verb === 'loses'),
  );
  return (
    <>
      {rows.length > 0 && (
        <Note
          tone={isUsual ? 'note' : 'warn'}
          text={t('parent.title', { count })}
          next={unlisted > 0 && t('access.unlisted', { count: unlisted })}
        >
          <Rows label={t('parent.list')} access={{ ...access, rows }} isOfParent />
        </Note>
      )}
      {unknown > 0 && <Note text={t('parent.unknown', { count: unknown })} />}
    </>
  );
}

interface RowsProps {
  readonly label: string;
  readonly access: AccessStatement;
  /** The rows compare new znodes with their parent. */
  readonly isOfParent?: boolean;
}

function Rows({ label, access: { rows, count }, isOfParent = false }: RowsProps) {
  const t = useTranslations('review.access');
  const [isExpanded, setExpanded] = useState(false);
  const isCut = rows.length > rowsMax && !isExpanded;
  return (
    <>
      <ul aria-label={label} className="flex flex-col gap-1">
        {(isCut ? rows.slice(0, rowsMax - 1) : rows).map((row, index) => (
          <Row key={index} row={row} isPartial={row.count < count} isOfParent={isOfParent} />
        ))}
      </ul>
      {isCut && (
        <button type="button" className="link h-6 self-start text-xs" onClick={() => setExpanded(true)}>
          {t('more', { count: rows.length - rowsMax + 1 })}
        </button>
      )}
    </>
  );
}

interface RowProps {
  readonly row: AccessRow;
  readonly isPartial: boolean;
  readonly isOfParent: boolean;
}

/** A row that applies to only some of the znodes names them. */
function Row({ row, isPartial, isOfParent }: RowProps) {
  const t = useTranslations();
  const nameOf = useIdentityName();
  const named = usePermissionList();
  const readable = useReadablePath();
  const { verb, permissions, password, count, paths } = row;
  const which =
    password === undefined ? '' : ` ${t('jobs.aclChange.password', { number: String(password) })}`;
  const sentence = verb === 'loses' && permissions.includes('READ') ? 'cannotRead' : verb;
  const key = isOfParent ? (`review.parent.${sentence}` as const) : (`acl.diff.${verb}` as const);
  return (
    <li>
      <span className="font-medium">
        <VisibleText text={t(key, { who: nameOf(row) + which, what: named(permissions) })} />
      </span>
      {isPartial && (
        <span className="block text-xs text-ink-2">
          {t('review.inZnodes', { count })}{' '}
          <span className="font-mono">
            {[...paths.map((path) => readable(path)), ...(count > paths.length ? ['…'] : [])].join(', ')}
          </span>
        </span>
      )}
    </li>
  );
}
