'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { pathError } from '@/lib/protocol/path';
import { nestedCopy, subtreeInBackup } from './restore-paths';

export interface RestorePaths {
  /** The subtree's original path in the cluster. */
  readonly from: string;
  readonly to: string;
}

export interface PathFieldsProps {
  /** The root of a backup. Other files have none, and are imported whole. */
  readonly root: string | null;
  readonly paths: RestorePaths;
  readonly toHelp: string;
  readonly disabled?: boolean;
  readonly onChange: (paths: RestorePaths) => void;
}

/** Selects the part of a backup to restore, and its target. The target follows the subtree while both are equal. */
export function PathFields({
  root,
  paths: { from, to },
  toHelp,
  disabled = false,
  onChange,
}: PathFieldsProps) {
  const t = useTranslations('transfer');
  const badFrom = root !== null && subtreeInBackup(root, from) === null;
  const badTo = pathError(to) !== null;
  const nested = root === null || badFrom ? null : nestedCopy(from, to);
  return (
    <>
      {root !== null && (
        <Field
          label={t('subtree')}
          help={t('subtreeHelp')}
          error={badFrom ? t('subtreeWrong', { root }) : undefined}
        >
          <Input
            mono
            value={from}
            disabled={disabled}
            onChange={({ target: { value } }) => onChange({ from: value, to: to === from ? value : to })}
          />
        </Field>
      )}
      <Field label={t('to')} help={toHelp} error={badTo ? t('toWrong') : undefined}>
        <Input
          mono
          value={to}
          disabled={disabled}
          onChange={(event) => onChange({ from, to: event.target.value })}
        />
      </Field>
      {nested !== null && (
        <div role="alert" className="flex flex-col items-start gap-2 rounded-base bg-warn-soft px-3 py-2">
          <p className="text-sm wrap-anywhere text-warn-text">{t('nests', { from, to, nested })}</p>
          <Button onClick={() => onChange({ from: to, to })}>{t('onlyTarget')}</Button>
        </div>
      )}
    </>
  );
}
