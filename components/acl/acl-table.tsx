'use client';

import { X } from 'lucide-react';
import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Input } from '@/components/ui/input';
import { Select } from '@/components/ui/select';
import { MoreAbout, TermSummary } from '@/components/terms/term';
import { Tooltip } from '@/components/ui/tooltip';
import { allPermissions, isScheme, schemes, type AclEntryError } from '@/lib/api/acl-rules';
import type { AclEntry, PermissionName } from '@/lib/api/common';
import { hasMaskedHash } from './acl-access';

export interface AclTableProps {
  readonly entries: readonly AclEntry[];
  readonly faults: readonly (AclEntryError | null)[];
  readonly locked: boolean;
  readonly onChange: (entries: readonly AclEntry[]) => void;
}

export function AclTable({ entries, faults, locked, onChange }: AclTableProps) {
  const t = useTranslations('acl');
  const replace = (index: number, entry: AclEntry | null): void =>
    onChange(entries.flatMap((old, at) => (at === index ? (entry === null ? [] : [entry]) : [old])));
  return (
    <ul aria-label={t('label')}>
      {entries.map((entry, index) => (
        <AclRow
          key={index}
          number={index + 1}
          entry={entry}
          isFirst={entries.findIndex(({ scheme }) => scheme === entry.scheme) === index}
          fault={faults[index] ?? null}
          locked={locked}
          onChange={(next) => replace(index, next)}
        />
      ))}
    </ul>
  );
}

interface AclRowProps {
  readonly number: number;
  readonly entry: AclEntry;
  /** Whether this is the first entry with its scheme. */
  readonly isFirst: boolean;
  readonly fault: AclEntryError | null;
  readonly locked: boolean;
  readonly onChange: (entry: AclEntry | null) => void;
}

const placeholders: Readonly<Record<string, string>> = {
  digest: 'user:hash',
  ip: '10.0.0.0/8',
  sasl: 'kafka',
  x509: 'CN=app,O=Example',
};

function AclRow({ number, entry, isFirst, fault: found, locked, onChange }: AclRowProps) {
  const t = useTranslations('acl');
  const isMasked = found === 'digestHash' && hasMaskedHash(entry);
  const fault = isMasked ? null : found;
  // An id that is empty or being typed is only incomplete, so its message is a hint and not an error.
  const [isTyping, setTyping] = useState(false);
  const isError =
    fault === 'noPermissions' || (fault !== null && !isTyping && (entry.id !== '' || fault === 'duplicate'));
  const id = useId();
  const known = isScheme(entry.scheme);
  const options = known ? schemes : [...schemes, entry.scheme];
  const setScheme = (scheme: string): void =>
    onChange({
      ...entry,
      scheme,
      id: scheme === 'world' ? 'anyone' : scheme === 'auth' ? '' : reusableId(entry),
    });
  return (
    <li className="flex flex-col gap-1.5 border-b border-line px-3 py-2">
      <div className="flex flex-wrap items-center gap-2">
        <Select
          label={t('scheme')}
          value={entry.scheme}
          onChange={setScheme}
          disabled={locked}
          mono
          options={options.map((value) => ({ value, label: value }))}
          className="w-28"
        />
        <Input
          mono
          aria-label={t('id')}
          aria-describedby={`${id}-help`}
          aria-invalid={(isError && fault !== 'noPermissions') || undefined}
          // Only an entry that was just added has no id.
          autoFocus={!locked && entry.id === '' && entry.scheme === 'digest'}
          placeholder={placeholders[entry.scheme]}
          onBlur={() => setTyping(false)}
          readOnly={locked || entry.scheme === 'world' || entry.scheme === 'auth'}
          value={entry.id}
          onChange={(event) => {
            setTyping(true);
            onChange({ ...entry, id: event.target.value });
          }}
          className="min-w-40 flex-1"
        />
        <Permissions entry={entry} locked={locked} onChange={onChange} />
        {!locked && (
          <IconButton
            icon={X}
            label={t('remove', { number: String(number) })}
            onClick={() => onChange(null)}
          />
        )}
      </div>
      <p id={`${id}-help`} className={cx('text-xs', isError ? 'text-danger-text' : 'text-ink-3')}>
        {isMasked ? (
          t('masked')
        ) : fault === null || (entry.id === '' && !isError) ? (
          <SchemeHelp scheme={entry.scheme} isFirst={isFirst} />
        ) : (
          t(`faults.${fault}`)
        )}
      </p>
    </li>
  );
}

/** Explains a scheme. Only the first entry with that scheme links to more help. */
function SchemeHelp({ scheme, isFirst }: { readonly scheme: string; readonly isFirst: boolean }) {
  const t = useTranslations('acl');
  if (!isScheme(scheme)) return t('otherScheme');
  return (
    <>
      <TermSummary id={scheme} /> {isFirst && <MoreAbout id={scheme} />}
    </>
  );
}

/** Returns the id to keep when the scheme changes. The fixed id of `world` is not valid for other schemes. */
function reusableId(entry: AclEntry): string {
  return entry.scheme === 'world' ? '' : entry.id;
}

const permissionTerms = {
  READ: 'permissionRead',
  WRITE: 'permissionWrite',
  CREATE: 'permissionCreate',
  DELETE: 'permissionDelete',
  ADMIN: 'permissionAdmin',
} as const;

function Permissions({
  entry,
  locked,
  onChange,
}: {
  readonly entry: AclEntry;
  readonly locked: boolean;
  readonly onChange: (entry: AclEntry) => void;
}) {
  const t = useTranslations('acl');
  const toggle = (permission: PermissionName): void => {
    const on = entry.permissions.includes(permission);
    const next = allPermissions.filter((name) =>
      name === permission ? !on : entry.permissions.includes(name),
    );
    onChange({ ...entry, permissions: next });
  };
  return (
    <div role="group" aria-label={t('permissions')} className="flex flex-wrap gap-1">
      {allPermissions.map((permission) => {
        const on = entry.permissions.includes(permission);
        return (
          <Tooltip key={permission} content={<TermSummary id={permissionTerms[permission]} />}>
            <button
              type="button"
              aria-pressed={on}
              disabled={locked}
              onClick={() => toggle(permission)}
              className={cx(
                'h-7 rounded-base border px-2 text-xs font-medium disabled:cursor-default',
                on
                  ? 'border-transparent bg-accent-soft text-accent-text ring-1 ring-accent-text/40 ring-inset'
                  : 'border-line-strong bg-surface text-ink-3 line-through decoration-ink-3/40 not-disabled:hover:bg-hover',
              )}
            >
              {t(`permissionNames.${permission}`)}
            </button>
          </Tooltip>
        );
      })}
    </div>
  );
}
