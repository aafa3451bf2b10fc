'use client';

import { useId, useState, type KeyboardEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Note } from '@/components/review/note';
import { AclChanges } from '@/components/ui/acl-change';
import { Button } from '@/components/ui/button';
import { isComposing } from '@/components/ui/composition';
import { Field, Input } from '@/components/ui/input';
import type { AclEntry } from '@/lib/api/common';
import type { AclOptions } from '@/lib/api/job-requests';
import type { JobView } from '@/lib/api/jobs';
import { typedAcl } from '@/lib/shell/typed-acl';

type Answer = AclOptions['newAcl'];

export interface AclQuestionProps {
  readonly question: NonNullable<JobView['aclQuestion']>;
  readonly answer: Answer;
  readonly onAnswer: (answer: Answer) => void;
}

/** Asks which ACL the new znodes get for which no relative decides, or whose own ACL is unknown. Nothing is preselected. */
export function AclQuestion({ question, answer, onAnswer }: AclQuestionProps) {
  const t = useTranslations('jobs.aclQuestion');
  const name = useId();
  const [isTyping, setTyping] = useState(false);
  const { why, count, listed, parentAcl, sourceAcl } = question;
  const chosen = isTyping || typeof answer === 'object' ? 'other' : answer;
  const option = (value: NonNullable<typeof chosen>, acl?: readonly AclEntry[]) => (
    <div>
      <label className="flex min-h-6 items-center gap-1.5">
        <input
          type="radio"
          name={name}
          className="accent-accent"
          checked={value === chosen}
          onChange={() => {
            setTyping(value === 'other');
            if (value !== 'other' || answer !== undefined) onAnswer(value === 'other' ? undefined : value);
          }}
        />
        {t(value, { count })}
      </label>
      <div className="ps-5 text-ink-2">{acl && <AclChanges before={null} after={acl} />}</div>
    </div>
  );
  return (
    <Note tone={answer === undefined ? 'warn' : 'note'} text={t(why, { count })} paths={listed}>
      <div role="radiogroup" aria-label={t('label')} className="flex flex-col gap-1">
        {parentAcl && option('parent', parentAcl)}
        {sourceAcl && option('source', sourceAcl)}
        {option('other', typeof answer === 'object' ? answer : undefined)}
      </div>
      {chosen === 'other' && <TypedAcl answer={answer} onAnswer={onAnswer} />}
    </Note>
  );
}

function TypedAcl({ answer, onAnswer }: Omit<AclQuestionProps, 'question'>) {
  const t = useTranslations('jobs.aclQuestion');
  const [text, setText] = useState('');
  const [isWrong, setWrong] = useState(false);
  const submit = (): void => {
    const acl = typedAcl(text);
    setWrong(acl === null);
    if (acl !== null) onAnswer(acl);
  };
  // The plan must never run with another ACL than the one in the field.
  const change = (next: string): void => {
    setText(next);
    if (answer !== undefined) onAnswer(undefined);
  };
  // Elsewhere in a review, Enter runs the plan.
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || isComposing(event.nativeEvent)) return;
    event.preventDefault();
    event.stopPropagation();
    submit();
  };
  return (
    <div className="flex flex-col items-start gap-2 ps-5 *:first:self-stretch">
      <Field label={t('field')} help={t('help')} error={isWrong ? t('wrong') : undefined}>
        <Input mono value={text} onChange={(event) => change(event.target.value)} onKeyDown={onKeyDown} />
      </Field>
      <Button onClick={submit}>{t('use')}</Button>
    </div>
  );
}
