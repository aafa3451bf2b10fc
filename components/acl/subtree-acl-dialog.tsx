'use client';

import { useRef, useState, type FormEvent, type Ref } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field } from '@/components/ui/input';
import { useReadablePath } from '@/components/ui/readable-path';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import { presetNames, presets } from '@/lib/api/acl-rules';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { AclEntry } from '@/lib/api/common';
import type { JobRequest } from '@/lib/api/jobs';
import { useAclIdentities } from '@/lib/queries/acls';
import {
  changeModes,
  changeRequestOf,
  emptyForm,
  isSameIdentity,
  permissionsOf,
  type AclChangeForm,
} from './change-form';
import { PermissionToggles } from './entry-fields';
import { IdentityField } from './identity-field';

export interface SubtreeAclDialogProps {
  readonly cluster: ClusterInfo;
  readonly paths: readonly string[];
  readonly initial: Partial<AclChangeForm>;
  /** A znode whose ACL can be copied. Null if none is readable. */
  readonly source: { readonly path: string; readonly acl: readonly AclEntry[] } | null;
  readonly onClose: () => void;
  readonly onPlan: (request: JobRequest, form: AclChangeForm) => void;
}

/** Asks how to change the ACLs of subtrees: for one identity, or by replacing them. */
export function SubtreeAclDialog({
  cluster,
  paths,
  initial,
  source,
  onClose,
  onPlan,
}: SubtreeAclDialogProps) {
  const t = useTranslations('acl.change');
  const jobs = useTranslations('jobs');
  const common = useTranslations('common');
  const readable = useReadablePath();
  const first = useRef<HTMLInputElement>(null);
  const [form, setForm] = useState<AclChangeForm>({
    ...emptyForm,
    ...(source === null && { replacement: 'open' }),
    ...initial,
  });
  const enter = (change: Partial<AclChangeForm>): void => setForm((before) => ({ ...before, ...change }));
  const { mode, replacement } = form;
  const acl = replacement === 'source' ? (source?.acl ?? []) : presets[replacement];
  const request: JobRequest | null =
    mode === 'replace' ? { kind: 'aclTree', paths: [...paths], acl: [...acl] } : changeRequestOf(form, paths);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (request !== null) onPlan(request, form);
  };
  const path = paths.length > 1 ? jobs('subtrees', { count: paths.length }) : readable(paths[0]!);
  return (
    <Dialog
      open
      cluster={cluster}
      onOpenChange={(open) => !open && onClose()}
      title={<span className="wrap-anywhere">{t('title', { path })}</span>}
      initialFocus={mode === 'replace' ? undefined : first}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="acl-tree" tone="primary" disabled={request === null}>
            {jobs('review')}
          </Button>
        </>
      }
    >
      <form id="acl-tree" onSubmit={submit} className="flex flex-col gap-4">
        <Segmented
          label={t('mode')}
          value={mode}
          onChange={(next) => enter({ mode: next })}
          options={changeModes.map((value) => ({ value, label: t(`modes.${value}`) }))}
          className="self-start"
        />
        <p className="text-sm text-ink-2">{t(`help.${mode}`)}</p>
        {mode === 'replace' ? (
          <Replacement form={form} source={source} acl={acl} enter={enter} />
        ) : (
          <IdentityChange cluster={cluster.id} path={paths[0]!} form={form} first={first} enter={enter} />
        )}
      </form>
    </Dialog>
  );
}

interface FieldsProps {
  readonly form: AclChangeForm;
  readonly enter: (change: Partial<AclChangeForm>) => void;
}

function IdentityChange(
  props: FieldsProps & {
    readonly cluster: string;
    readonly path: string;
    readonly first: Ref<HTMLInputElement>;
  },
) {
  const { cluster, form, enter } = props;
  const { mode, identity, newIdentity } = form;
  const t = useTranslations('acl.change');
  const acl = useTranslations('acl');
  const shared = { cluster, suggestions: useAclIdentities(cluster, props.path, true) };
  const permissions = permissionsOf(form);
  return (
    <>
      <IdentityField
        {...shared}
        label={t(mode === 'rotate' ? 'oldIdentity' : 'identity')}
        inputRef={props.first}
        identity={identity}
        isNew={mode === 'grant'}
        onChange={(next) => enter({ identity: next })}
      />
      {mode === 'rotate' ? (
        <IdentityField
          {...shared}
          isNew
          label={t('newIdentity')}
          identity={newIdentity}
          defaultUser={identity.scheme === 'digest' ? identity.id.split(':')[0] : ''}
          error={identity.id !== '' && isSameIdentity(identity, newIdentity) ? t('sameIdentity') : undefined}
          onChange={(next) => enter({ newIdentity: next })}
        />
      ) : (
        <div className="flex flex-col gap-1">
          <p aria-hidden className="text-xs font-medium text-ink-2">
            {acl('permissions')}
          </p>
          <PermissionToggles permissions={permissions} onChange={(next) => enter({ permissions: next })} />
          {permissions.length === 0 && <p className="text-xs text-danger-text">{t('noPermissions')}</p>}
        </div>
      )}
    </>
  );
}

function Replacement({
  form,
  source,
  acl,
  enter,
}: FieldsProps & Pick<SubtreeAclDialogProps, 'source'> & { readonly acl: readonly AclEntry[] }) {
  const t = useTranslations('acl.change');
  const create = useTranslations('node.create');
  const readable = useReadablePath();
  return (
    <>
      <Field label={t('acl')}>
        <Select<AclChangeForm['replacement']>
          value={form.replacement}
          onChange={(replacement) => enter({ replacement })}
          options={[
            ...(source === null
              ? []
              : [{ value: 'source' as const, label: t('source', { path: readable(source.path) }) }]),
            ...presetNames.map((value) => ({ value, label: create(`aclPresets.${value}`) })),
          ]}
        />
      </Field>
      <ul className="flex flex-col gap-0.5 font-mono text-xs text-ink-2">
        {acl.map(({ scheme, id, permissions }, index) => (
          <li key={index} className="break-all">
            {scheme}:{id} {permissions.join(' ')}
          </li>
        ))}
      </ul>
    </>
  );
}
