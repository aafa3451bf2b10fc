'use client';

import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { clusterOptions } from '@/components/ui/cluster-options';
import { Select } from '@/components/ui/select';
import { rolePermissions, type RolePermission } from '@/lib/access/permissions';
import type { AccessParams } from '@/lib/queries/access';
import { useClusters } from '@/lib/queries/clusters';

export interface AccessFormProps {
  readonly question: AccessParams;
  readonly mayAskOthers: boolean;
  readonly onAsk: (question: AccessParams) => void;
}

export function AccessForm({ question, mayAskOthers, onAsk }: AccessFormProps) {
  const t = useTranslations('account.rights');
  const clusters = useClusters().data?.clusters ?? [];
  const [permission, setPermission] = useState<RolePermission>(
    rolePermissions.find((name) => name === question.right) ?? 'edit',
  );
  const [chosen, setCluster] = useState(question.cluster ?? null);
  const cluster = chosen ?? clusters[0]?.id;
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const text = (name: string): string => String(fields.get(name) ?? '').trim();
    onAsk({ user: text('user'), groups: text('groups'), cluster, right: permission, path: text('path') });
  };
  return (
    <form onSubmit={submit} className="grid items-start gap-3 sm:grid-cols-2">
      {mayAskOthers && (
        <>
          <Field label={t('user')} help={t('userHelp')}>
            <Input name="user" defaultValue={question.user} maxLength={300} />
          </Field>
          <Field label={t('groups')} help={t('groupsHelp')}>
            <Input name="groups" defaultValue={question.groups} />
          </Field>
        </>
      )}
      <Field label={t('right')}>
        <Select
          value={permission}
          onChange={setPermission}
          options={rolePermissions.map((value) => ({ value, label: t(`names.${value}`) }))}
        />
      </Field>
      <Field label={t('cluster')}>
        <Select value={cluster ?? null} onChange={setCluster} options={clusterOptions(clusters, 'plain')} />
      </Field>
      <Field label={t('path')} help={t('pathHelp')} className="sm:col-span-2">
        <Input name="path" mono defaultValue={question.path} />
      </Field>
      <Button type="submit" tone="primary" className="justify-self-start" disabled={cluster === undefined}>
        {t('ask')}
      </Button>
    </form>
  );
}
