'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { Select } from '@/components/ui/select';
import type { ConfigMember, ConfigRole } from '@/lib/api/reconfig';
import { emptyNewMember, newMemberError, type MembershipEdits, type NewMember } from './plan';

export interface NewMemberFieldsProps {
  readonly members: readonly ConfigMember[];
  readonly edits: MembershipEdits;
  readonly onChange: (edits: MembershipEdits) => void;
}

const ports = ['quorumPort', 'electionPort', 'clientPort'] as const;

export function NewMemberFields({ members, edits, onChange }: NewMemberFieldsProps) {
  const t = useTranslations('reconfig');
  const newMember = edits.newMember ?? emptyNewMember;
  const error = newMemberError(newMember, members);
  const set = (change: Partial<NewMember>) => onChange({ ...edits, newMember: { ...newMember, ...change } });
  // Show no validation error until the ID and the host have been entered.
  const isFilled = newMember.id !== '' && newMember.host !== '';
  return (
    <fieldset className="rounded-base border border-line p-3">
      <legend className="px-1 text-xs font-medium text-ink-2">{t('newcomer')}</legend>
      <div className="grid grid-cols-2 gap-3 sm:grid-cols-3">
        <Field label={t('id')}>
          <Input
            inputMode="numeric"
            value={newMember.id}
            onChange={(event) => set({ id: event.target.value })}
          />
        </Field>
        <Field label={t('role')}>
          <Select<ConfigRole>
            value={newMember.role}
            onChange={(role) => set({ role })}
            options={(['participant', 'observer'] as const).map((role) => ({
              value: role,
              label: t(`roles.${role}`),
            }))}
          />
        </Field>
        <Field label={t('host')}>
          <Input mono value={newMember.host} onChange={(event) => set({ host: event.target.value.trim() })} />
        </Field>
        {ports.map((port) => (
          <Field key={port} label={t(port)}>
            <Input
              inputMode="numeric"
              value={newMember[port]}
              onChange={(event) => set({ [port]: event.target.value })}
            />
          </Field>
        ))}
      </div>
      <div className="mt-2 flex flex-wrap items-center gap-3">
        <p role="status" className="grow text-xs text-danger-text">
          {isFilled && error !== null && t(`faults.${error}`)}
        </p>
        <Button onClick={() => onChange({ ...edits, newMember: null })}>{t('addNot')}</Button>
      </div>
      <p className="mt-2 text-xs text-ink-2">{t('newcomerNote')}</p>
    </fieldset>
  );
}
