'use client';

import { useTranslations } from 'use-intl';
import { Field, Input } from '@/components/ui/input';
import { Switch } from '@/components/ui/switch';
import { TypedField } from '@/components/ui/typed-field';
import { jobKindOf } from '@/lib/api/job-kinds';
import type { JobView } from '@/lib/api/jobs';
import type { JobForm } from './use-job-form';

interface RunFieldsProps {
  readonly view: JobView;
  readonly form: JobForm;
}

/** The confirmations that a plan needs before it runs or is submitted for approval. */
export function RunFields({ view, form }: RunFieldsProps) {
  const t = useTranslations('jobs');
  const { expected, enter } = form;
  return (
    <>
      {view.lockout.length > 0 && (
        <Switch checked={form.allowLockout} onChange={(allowLockout) => enter({ allowLockout })}>
          {t('lockoutConfirm')}
        </Switch>
      )}
      <UnmaskingField view={view} form={form} />
      <TypedField
        expected={expected}
        value={form.typed}
        onChange={(typed) => enter({ typed })}
        help={jobKindOf(view.kind).isDeletion ? undefined : t('confirmHelp', { count: view.ops.delete })}
      />
    </>
  );
}

/** Both the requester and the approver confirm that values leave their mask. */
export function UnmaskingField({ view: { unmaskedCount }, form }: RunFieldsProps) {
  const t = useTranslations('jobs');
  if (unmaskedCount === undefined) return null;
  return (
    <Switch
      checked={form.allowUnmasking}
      onChange={(isOn) => form.enter({ unmasking: isOn ? unmaskedCount : 0 })}
    >
      {t('unmaskingConfirm')}
    </Switch>
  );
}

/** The approver's comment. */
export function CommentField({ form }: { readonly form: JobForm }) {
  const t = useTranslations('jobs.approval');
  const { comment, commentRef, lacksComment, enter } = form;
  return (
    <Field label={t('note')} help={t('noteHelp')} error={lacksComment ? t('noteMissing') : undefined}>
      <Input
        ref={commentRef}
        maxLength={1_000}
        value={comment}
        onChange={(event) => enter({ comment: event.target.value })}
      />
    </Field>
  );
}
