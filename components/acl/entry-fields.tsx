'use client';

import { useId } from 'react';
import { useTranslations } from 'use-intl';
import { TermSummary } from '@/components/terms/term';
import { cx } from '@/components/ui/cx';
import { Input, type InputProps } from '@/components/ui/input';
import { Select } from '@/components/ui/select';
import { Tooltip } from '@/components/ui/tooltip';
import type { AclIdentity } from '@/lib/api/acl-change';
import { allPermissions, isScheme, schemes } from '@/lib/api/acl-rules';
import type { PermissionName } from '@/lib/api/common';

/** The controls of an ACL entry, for the editor and for changes of subtrees. */

const placeholders: Readonly<Record<string, string>> = {
  digest: 'user:hash',
  ip: '10.0.0.0/8',
  sasl: 'kafka',
  x509: 'CN=app,O=Example',
};

interface IdentityInputsProps extends Omit<InputProps, 'onChange'> {
  readonly identity: AclIdentity;
  /** The identities in use. */
  readonly suggestions: readonly AclIdentity[];
  readonly onChange: (identity: AclIdentity) => void;
}

export function IdentityInputs({
  identity,
  suggestions,

  onChange,
  ...input
}: IdentityInputsProps) {
  const t = useTranslations('acl');
  const list = useId();
  const { scheme, id } = identity;
  const options = new Set([...schemes, ...suggestions.map((one) => one.scheme), scheme]);
  const isFixed = scheme === 'world' || scheme === 'auth';
  const suggested = isFixed ? [] : suggestions.filter((one) => one.scheme === scheme);
  // The fixed id of `world` is not valid for other schemes.
  const setScheme = (next: string): void =>
    onChange({
      scheme: next,
      id: next === 'world' ? 'anyone' : next === 'auth' || scheme === 'world' ? '' : id,
    });
  return (
    <>
      <Select
        label={t('scheme')}
        value={scheme}
        onChange={setScheme}

        mono
        options={[...options].map((value) => ({ value, label: value }))}
        className="w-28"
      />
      <Input
        {...input}
        mono
        aria-label={t('id')}
        placeholder={isScheme(scheme) ? placeholders[scheme] : undefined}
        readOnly={isFixed}
        list={suggested.length > 0 ? list : undefined}
        value={id}
        onChange={(event) => onChange({ scheme, id: event.target.value })}
        className="min-w-0 flex-[1_1_10rem]"
      />
      {suggested.length > 0 && (
        <datalist id={list}>
          {suggested.map((one) => (
            <option key={one.id} value={one.id} />
          ))}
        </datalist>
      )}
    </>
  );
}

export const permissionTerms = {
  READ: 'permissionRead',
  WRITE: 'permissionWrite',
  CREATE: 'permissionCreate',
  DELETE: 'permissionDelete',
  ADMIN: 'permissionAdmin',
} as const;

export const toggled = (permissions: readonly PermissionName[], name: PermissionName): PermissionName[] =>
  allPermissions.filter((one) => permissions.includes(one) !== (one === name));

interface PermissionTogglesProps {
  readonly permissions: readonly PermissionName[];
  readonly onChange: (permissions: PermissionName[]) => void;
}

export function PermissionToggles({ permissions, onChange }: PermissionTogglesProps) {
  const t = useTranslations('acl');
  return (
    <div role="group" aria-label={t('permissions')} className="flex flex-wrap gap-1">
      {allPermissions.map((permission) => {
        const on = permissions.includes(permission);
        return (
          <Tooltip key={permission} content={<TermSummary id={permissionTerms[permission]} />}>
            <button
              type="button"
              aria-pressed={on}

              onClick={() => onChange(toggled(permissions, permission))}
              className={cx(
                'h-7 rounded-base border px-2 text-xs font-medium',
                on
                  ? 'border-transparent bg-accent-soft text-accent-text ring-1 ring-accent-text/40 ring-inset'
                  : 'border-line-strong bg-surface text-ink-3 line-through decoration-ink-3/40 hover:bg-hover',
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
