'use client';

import { useTranslations } from 'use-intl';
import { Field } from '@/components/ui/input';
import { useReadablePath } from '@/components/ui/readable-path';
import { Select } from '@/components/ui/select';
import { permissionLetters, presetNames } from '@/lib/api/acl-rules';
import type { ClusterView } from '@/lib/api/clusters';
import type { ParentAcl } from '@/lib/api/znodes';
import { aclChoiceOf, aclWarningOf, type AclChoice } from './create-form';

interface AclFieldProps {
  readonly cluster: ClusterView;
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
  const warning = aclWarningOf(choice, parentAcl);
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
      {choice === 'parent' && (
        <div className="font-mono text-xs wrap-anywhere text-ink-2">
          {parentAcl?.acl?.map(({ scheme, id, permissions }, index) => (
            <p key={index}>{`${permissionLetters(permissions)} ${scheme}:${id}`}</p>
          ))}
        </div>
      )}
      {warning !== null && (
        <p role="status" className="rounded-base bg-warn-soft px-3 py-2 text-sm wrap-anywhere text-warn-text">
          {t(`aclWarnings.${warning}`, { path: readable(ancestor) })}
        </p>
      )}
    </div>
  );
}
