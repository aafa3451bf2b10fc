'use client';

import { useTranslations } from 'use-intl';
import type { ParentFacts } from '@/components/review/parent-notes';
import { EscapesChoice, RadioChoice } from '@/components/review/readings';
import { Detail } from '@/components/ui/detail';
import { Switch } from '@/components/ui/switch';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { keyValueFormats } from '@/lib/api/text-choices';
import type { TextWriting } from '@/lib/api/text-writing';
import type { JobWindowProps } from './job-window';

/** What the user chose in the review. */
export interface Choice {
  readonly options?: TextWriting & {
    readonly parentAcl?: boolean;
    readonly inheritAcl?: boolean;
    readonly counters?: 'all' | 'numbered';
    readonly asItIs?: true;
  };
  readonly revision?: string;
  /** Keeps the choice of an ACL on the screen while the job is planned again. */
  readonly parentFacts?: ParentFacts;
}

interface PlanChoicesProps {
  readonly request: JobRequest;
  readonly view: JobView | undefined;
  readonly choice: Choice;
  readonly onChoose: (options: NonNullable<Choice['options']>) => void;
}

export function withChosen(
  choice: Choice,
  options: NonNullable<Choice['options']>,
  view: JobView | undefined,
  revision: string,
): Choice {
  const exposed = view?.exposed ?? choice.parentFacts?.exposed;
  const inheritance = view?.inheritance ?? choice.parentFacts?.inheritance;
  const isUsed = options.inheritAcl ?? options.parentAcl;
  const parentFacts = {
    exposed: exposed && { ...exposed, isProtected: isUsed ?? exposed.isProtected },
    inheritance: inheritance && { ...inheritance, isUsed: isUsed ?? inheritance.isUsed },
  };
  return { options: { ...choice.options, ...options }, revision, parentFacts };
}

/** The form may have changed the request since. A choice about ACLs applies only to the option that it has now. */
export function withOptions(request: JobRequest, options: Choice['options'] = {}): JobRequest {
  const { inheritAcl, parentAcl, ...rest } = options;
  const acls =
    'inheritAcl' in request
      ? inheritAcl !== undefined && { inheritAcl }
      : parentAcl !== undefined && { parentAcl };
  return { ...request, ...rest, ...acls } as JobRequest;
}

/** An answer without a format keeps the plan as it is. */
const hasAnswer = ({ options = {} }: Choice): boolean => 'keyValueFormat' in options;

/** Each choice appears once the plan shows that it makes a difference, and stays while the job is planned again. */
export function choicesOf(
  props: PlanChoicesProps,
): Pick<JobWindowProps, 'onParentAcl' | 'counterChoice' | 'textChoices' | 'isUndecided'> {
  const { request, view, choice, onChoose } = props;
  const { counters, escapes } = choice.options ?? {};
  const asksFormat = view?.unknownFormats !== undefined || hasAnswer(choice);
  const asksEscapes =
    request.kind === 'replaceText' && (view?.escapedCount ?? view?.misread ?? escapes) !== undefined;
  return {
    onParentAcl: (isUsed) =>
      onChoose('inheritAcl' in request ? { inheritAcl: isUsed } : { parentAcl: isUsed }),
    counterChoice: (view?.unnumbered ?? counters) !== undefined && (
      <Detail unless={view?.unnumbered?.empty !== 0}>
        <KeepCounters isOn={counters === 'all'} onChoose={onChoose} />
      </Detail>
    ),
    textChoices: (asksFormat || asksEscapes) && (
      <>
        {asksFormat && <Format choice={choice} onChoose={onChoose} />}
        {asksEscapes && <EscapesChoice value={escapes} onChange={(next) => onChoose({ escapes: next })} />}
      </>
    ),
    isUndecided: asksFormat && !hasAnswer(choice) && view?.state === 'planned' && view.approval === null,
  };
}

function Format({ choice, onChoose }: Pick<PlanChoicesProps, 'choice' | 'onChoose'>) {
  const t = useTranslations('readings');
  return (
    <RadioChoice
      label={t('format')}
      value={hasAnswer(choice) ? (choice.options!.keyValueFormat ?? 'other') : undefined}
      options={[...keyValueFormats, 'other' as const].map((one) => [one, t(one)])}
      onChange={(format) => onChoose({ keyValueFormat: format === 'other' ? undefined : format })}
    />
  );
}

function KeepCounters({ isOn, onChoose }: Pick<PlanChoicesProps, 'onChoose'> & { readonly isOn: boolean }) {
  const t = useTranslations('jobs.finish');
  return (
    <Switch checked={isOn} onChange={(isAll) => onChoose({ counters: isAll ? 'all' : 'numbered' })}>
      {t('keepCounters')}
    </Switch>
  );
}
