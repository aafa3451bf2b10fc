'use client';

import { X } from 'lucide-react';
import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { MoreAbout, TermSummary } from '@/components/terms/term';
import type { AclIdentity } from '@/lib/api/acl-change';
import { isScheme, type AclEntryError } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import { hasMaskedHash } from './acl-access';
import { isSameIdentity } from './change-form';
import { IdentityInputs, PermissionToggles } from './entry-fields';

export interface AclTableProps {
  readonly entries: readonly AclEntry[];
  readonly faults: readonly (AclEntryError | null)[];
  readonly suggestions: readonly AclIdentity[];
  readonly locked: boolean;
  readonly onChange: (entries: readonly AclEntry[]) => void;
}

export function AclTable({ entries, faults, suggestions, locked, onChange }: AclTableProps) {
  const t = useTranslations('acl');
  const replace = (index: number, entry: AclEntry | null): void =>
    onChange(entries.flatMap((old, at) => (at === index ? (entry === null ? [] : [entry]) : [old])));
  const unused = suggestions.filter((one) => !entries.some((entry) => isSameIdentity(entry, one)));
  return (
    <ul aria-label={t('label')}>
      {entries.map((entry, index) => (
        <AclRow
          key={index}
          number={index + 1}
          entry={entry}
          isFirst={entries.findIndex(({ scheme }) => scheme === entry.scheme) === index}
          fault={faults[index] ?? null}
          suggestions={unused}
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
  readonly suggestions: readonly AclIdentity[];
  readonly locked: boolean;
  readonly onChange: (entry: AclEntry | null) => void;
}

function AclRow({ number, entry, isFirst, fault: found, suggestions, locked, onChange }: AclRowProps) {
  const t = useTranslations('acl');
  const isMasked = found === 'digestHash' && hasMaskedHash(entry);
  const fault = isMasked ? null : found;
  // An id that is empty or being typed is only incomplete, so its message is a hint and not an error.
  const [isTyping, setTyping] = useState(false);
  const isError =
    fault === 'noPermissions' || (fault !== null && !isTyping && (entry.id !== '' || fault === 'duplicate'));
  const id = useId();
  return (
    <li className="flex flex-col gap-1.5 border-b border-line px-3 py-2">
      <div className="flex flex-wrap items-center gap-2">
        <IdentityInputs
          identity={entry}
          suggestions={suggestions}
          locked={locked}
          aria-describedby={`${id}-help`}
          aria-invalid={(isError && fault !== 'noPermissions') || undefined}
          // Only an entry that was just added has no id.
          autoFocus={!locked && entry.id === '' && entry.scheme === 'digest'}
          onInput={() => setTyping(true)}
          onBlur={() => setTyping(false)}
          onChange={(identity) => onChange({ ...entry, ...identity })}
        />
        <PermissionToggles
          permissions={entry.permissions}
          locked={locked}
          onChange={(permissions) => onChange({ ...entry, permissions })}
        />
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
