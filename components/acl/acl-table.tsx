'use client';

import { X } from 'lucide-react';
import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Term } from '@/components/terms/term';
import { useIdentityName } from '@/components/ui/acl-change';
import { IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { CopyButton } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { AclIdentity } from '@/lib/api/acl-change';
import { aclEntryErrors, allPermissions, isScheme, type AclEntryError } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import type { Edit } from '@/lib/data/editing/edit';
import type { Acl } from '@/lib/data/editing/merge-acl';
import { hasMaskedHash } from './acl-access';
import { entriesToSave, storedEntry } from './acl-draft';
import { isSameIdentity } from './change-form';
import { IdentityInputs, permissionTerms, toggled } from './entry-fields';

export interface AclTableProps {
  readonly edit: Edit<Acl>;
  readonly suggestions: readonly AclIdentity[];
  readonly locked: boolean;
  readonly onChange: (entries: Acl) => void;
}

export function AclTable(props: AclTableProps) {
  const t = useTranslations('acl');
  const saved = entriesToSave(props.edit);
  const faults = props.locked ? [] : aclEntryErrors(saved);
  return (
    <table className="mb-2 w-full table-fixed text-sm">
      <thead className="text-xs text-ink-2">
        <tr className="h-8 *:font-normal">
          <th className="text-left">{t('change.identity')}</th>
          {allPermissions.map((name) => (
            <th key={name} className="w-11 @xl:w-16">
              <Term id={permissionTerms[name]}>{t(`permissionNames.${name}`)}</Term>
            </th>
          ))}
          <td className="w-7" />
        </tr>
      </thead>
      <tbody>
        {props.edit.draft.map((entry, index) => (
          <AclRow key={index} {...props} index={index} fault={faults[saved.indexOf(entry)] ?? null} />
        ))}
      </tbody>
    </table>
  );
}

interface AclRowProps extends AclTableProps {
  readonly index: number;
  readonly fault: AclEntryError | null;
}

function AclRow({ edit, index, fault, suggestions, locked, onChange }: AclRowProps) {
  const t = useTranslations('acl');
  const entry = edit.draft[index]!;
  const { scheme, id, permissions } = entry;
  const stored = storedEntry(edit, index);
  const who = useIdentityName()(entry, edit.draft);
  const isMasked = stored !== undefined && hasMaskedHash(entry);
  // An id that is empty or being typed is only incomplete, so its message is a hint and not an error.
  const [isTyping, setTyping] = useState(false);
  const isError = fault !== null && !isTyping && !isMasked && id !== '';
  const help = useId();
  const change = (part: Partial<AclEntry>): void =>
    onChange(edit.draft.map((one) => (one === entry ? { ...one, ...part } : one)));
  return (
    <tr className="border-t border-line align-top">
      <td className="py-1 pr-1">
        <div className="flex min-h-7 flex-wrap items-center gap-x-1.5 gap-y-1 text-ink-2">
          {locked || (stored !== undefined && !isTyping) ? (
            <>
              <span title={id} className="font-medium wrap-anywhere text-ink">
                <VisibleText text={who} />
              </span>
              {isScheme(scheme) && <Term id={scheme}>{scheme}</Term>}
              {scheme === 'digest' && !isMasked && <CopyButton text={id} what={t('id')} />}
            </>
          ) : (
            <IdentityInputs
              identity={entry}
              suggestions={suggestions.filter((one) => !edit.draft.some((used) => isSameIdentity(used, one)))}
              aria-describedby={help}
              aria-invalid={(isError && fault !== 'noPermissions') || undefined}
              // Only an entry that was just added lacks an id that it needs.
              autoFocus={id === '' && entry.scheme !== 'auth'}
              onInput={() => setTyping(true)}
              onBlur={() => setTyping(false)}
              onChange={change}
            />
          )}
        </div>
        <p id={help} className={cx('text-xs', isError ? 'text-danger-text' : 'text-ink-3')}>
          {fault !== null && t(isMasked ? 'masked' : `faults.${fault}`)}
        </p>
      </td>
      {allPermissions.map((name) => {
        const isOn = permissions.includes(name);
        const isChanged = isOn !== (stored?.permissions.includes(name) ?? false);
        return (
          <td key={name} data-changed={isChanged || undefined} className="p-0 data-changed:bg-warn-soft">
            <label className="grid h-9 place-items-center">
              <input
                type="checkbox"
                aria-label={`${who}: ${t(`permissionNames.${name}`)}`}
                aria-disabled={locked}
                checked={isOn}
                onChange={() => locked || change({ permissions: toggled(permissions, name) })}
                className="size-4 accent-accent aria-disabled:cursor-not-allowed aria-disabled:accent-ink-3"
              />
            </label>
          </td>
        );
      })}
      <td className="py-1">
        {!locked && (
          <IconButton
            icon={X}
            label={t('remove', { who })}
            className="align-top"
            onClick={() =>
              stored ? change({ permissions: [] }) : onChange(edit.draft.filter((one) => one !== entry))
            }
          />
        )}
      </td>
    </tr>
  );
}
