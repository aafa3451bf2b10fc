'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input, Textarea } from '@/components/ui/input';
import { Select } from '@/components/ui/select';
import { ErrorNote } from '@/components/ui/states';
import { tokenNameMax } from '@/lib/api/limits';
import type { NewTokenResponse, TokensResponse } from '@/lib/api/tokens';
import { useNewToken } from '@/lib/queries/tokens';
import { CheckboxGroup } from './checkbox-group';

export interface NewTokenDialogProps {
  readonly offered: TokensResponse;
  readonly onClose: () => void;
  readonly onCreated: (created: NewTokenResponse) => void;
}

const lifetimes = { days7: 7, days30: 30, days90: 90, days365: 365, daysNever: null } as const;
type Lifetime = keyof typeof lifetimes;
const lifetimeNames = Object.keys(lifetimes) as Lifetime[];

const permissionNames = [
  'read',
  'edit',
  'delete',
  'acl',
  'jobs',
  'members',
  'clients',
  'backups',
  'reveal',
  'approve',
  'audit',
  'metrics',
  'settings',
] as const;

const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');

/** Asks for a new token's name and lifetime, and which of its owner's permissions it gets. */
export function NewTokenDialog({ offered, onClose, onCreated }: NewTokenDialogProps) {
  const t = useTranslations('tokens.form');
  const common = useTranslations('common');
  const creation = useNewToken();
  const [name, setName] = useState('');
  const [lifetime, setLifetime] = useState<Lifetime>('days90');
  /** Null means all. */
  const [can, setCan] = useState<readonly string[] | null>(null);
  const [clusters, setClusters] = useState<readonly string[] | null>(null);
  const [paths, setPaths] = useState('');
  const first = useRef<HTMLInputElement>(null);
  // The second click of a double click can arrive before the button is rendered as busy.
  const isSending = useRef(false);
  const pathLines = linesOf(paths);
  const isReady = name.trim() !== '' && can?.length !== 0 && clusters?.length !== 0;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!isReady || isSending.current) return;
    isSending.current = true;
    creation.mutate(
      {
        name: name.trim(),
        days: lifetimes[lifetime],
        can: can === null ? null : [...can],
        clusters: clusters === null ? null : [...clusters],
        paths: pathLines.length === 0 ? null : pathLines,
      },
      { onSuccess: onCreated, onError: () => void (isSending.current = false) },
    );
  };
  const permissions = permissionNames.filter((permission) => offered.rights.includes(permission));
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={t('title')}
      initialFocus={first}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="new-token" tone="primary" disabled={!isReady} busy={creation.isPending}>
            {t('title')}
          </Button>
        </>
      }
    >
      <form id="new-token" onSubmit={submit} className="flex flex-col gap-4">
        {creation.error !== null && <ErrorNote error={creation.error} />}
        <Field label={t('name')} help={t('nameHelp')}>
          <Input
            ref={first}
            value={name}
            maxLength={tokenNameMax}
            onChange={(event) => setName(event.target.value)}
          />
        </Field>
        <Field label={t('days')}>
          <Select
            value={lifetime}
            options={lifetimeNames.map((one) => ({ value: one, label: t(one) }))}
            onChange={setLifetime}
          />
        </Field>
        <CheckboxGroup
          label={t('can')}
          all={t('allPermissions')}
          options={permissions.map((permission) => ({ value: permission, label: t(`rights.${permission}`) }))}
          selected={can}
          onChange={setCan}
        />
        {offered.clusters.length > 1 && (
          <CheckboxGroup
            label={t('clusters')}
            all={t('allClusters')}
            options={offered.clusters.map((id) => ({ value: id, label: id }))}
            selected={clusters}
            onChange={setClusters}
          />
        )}
        <Field label={t('paths')} help={t('pathsHelp')}>
          <Textarea mono rows={2} value={paths} onChange={(event) => setPaths(event.target.value)} />
        </Field>
      </form>
    </Dialog>
  );
}
