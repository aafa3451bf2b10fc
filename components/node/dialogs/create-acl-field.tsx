'use client';

import { useTranslations } from 'use-intl';
import { Note } from '@/components/review/note';
import { AclChanges } from '@/components/ui/acl-change';
import { Field } from '@/components/ui/input';
import { useReadablePath } from '@/components/ui/readable-path';
import { Select } from '@/components/ui/select';
import { presetNames } from '@/lib/api/acl-rules';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { ParentAcl } from '@/lib/api/znodes';
import { aclChoiceOf, type AclChoice } from './create-form';

interface AclFieldProps {
  readonly cluster: ClusterInfo;
  /** The nearest ancestor that exists. */
  readonly ancestor: string;
  /** Undefined while loading. */
  readonly parentAcl: ParentAcl | undefined;
  readonly chosen: AclChoice | null;
  readonly isChecked: boolean;
  readonly onChange: (choice: AclChoice) => void;
}

export function AclField({ cluster, ancestor, parentAcl, chosen, isChecked, onChange }: AclFieldProps) {
  const t = useTranslations('node.create');
  const readable = useReadablePath();
  const common = useTranslations('common');
  const choice = aclChoiceOf(chosen, parentAcl);
  const state = (choice ?? 'parent') === 'parent' ? parentAcl?.state : undefined;
  const help = (): string | undefined => {
    if (choice !== 'creatorAll' && choice !== 'creatorAllWorldRead') return undefined;
    const { authSchemes } = cluster;
    return authSchemes.length === 0 ? t('aclAuthNone') : t('aclAuth', { schemes: authSchemes.join(', ') });
  };
  return (
    <div className="flex flex-col gap-1">
      <Field
        label={t('acl')}
        help={help()}
        error={isChecked && choice === null && parentAcl !== undefined ? t('aclMissing') : undefined}
      >
        <Select<AclChoice>
          value={choice}
          placeholder={parentAcl === undefined ? common('loading') : t('aclChoose')}
          onChange={onChange}
          options={[
            {
              value: 'parent',
              label: t('aclParent', { path: readable(ancestor) }),
              disabled: parentAcl?.acl === null,
            },
            ...presetNames.map((preset) => ({ value: preset, label: t(`aclPresets.${preset}`) })),
          ]}
        />
      </Field>
      {choice === 'parent' && <AclChanges before={null} after={parentAcl?.acl ?? null} />}
      {state !== undefined && state !== 'usable' && (
        <Note text={t(`aclWarnings.${state}`, { path: readable(ancestor) })} />
      )}
    </div>
  );
}
