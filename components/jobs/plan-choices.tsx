'use client';

import { useTranslations } from 'use-intl';
import { Note } from '@/components/review/note';
import type { ParentFacts } from '@/components/review/parent-notes';
import { EscapesChoice, RadioChoice } from '@/components/review/readings';
import { Detail } from '@/components/ui/detail';
import { Switch } from '@/components/ui/switch';
import type { AclOptions } from '@/lib/api/job-requests';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { keyValueFormats } from '@/lib/api/text-choices';
import type { TextWriting } from '@/lib/api/text-writing';
import { AclQuestion } from './acl-question';
import type { JobWindowProps } from './job-window';

/** What the user chose in the review. */
export interface Choice {
  readonly options?: TextWriting &
    AclOptions & {
      readonly counters?: 'all' | undefined;
      readonly asItIs?: true;
    };
  readonly revision?: string;
  /** Keeps the choice of an ACL on the screen while the job is planned again. */
  readonly parentFacts?: ParentFacts;
  readonly aclQuestion?: JobView['aclQuestion'];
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
  const isUsed = options.parentAcl ?? ('inheritAcl' in options ? options.inheritAcl !== false : undefined);
  const parentFacts = {
    exposed: exposed && { ...exposed, isProtected: isUsed ?? exposed.isProtected },
    inheritance: inheritance && { ...inheritance, isUsed: isUsed ?? inheritance.isUsed },
  };
  const aclQuestion = view?.aclQuestion ?? choice.aclQuestion;
  return { options: { ...choice.options, ...options }, revision, parentFacts, aclQuestion };
}

export const withOptions = (request: JobRequest, options: Choice['options']): JobRequest =>
  ({ ...request, ...options }) as JobRequest;

/** An answer without a format keeps the plan as it is. */
const hasAnswer = ({ options = {} }: Choice): boolean => 'keyValueFormat' in options;

/** Each choice appears once the plan shows that it makes a difference, and stays while the job is planned again. */
export function choicesOf(
  props: PlanChoicesProps,
): Pick<JobWindowProps, 'onParentAcl' | 'aclChoices' | 'counterChoice' | 'textChoices' | 'isUndecided'> {
  const { request, view, choice, onChoose } = props;
  const { options = {} } = choice;
  const { counters, escapes, includeAcls, newAcl } = options;
  const isPlanning = view === undefined || view.state === 'planning';
  const question = isPlanning ? choice.aclQuestion : view.aclQuestion;
  const hasRelatives = (isPlanning ? choice.parentFacts : view)?.inheritance !== undefined;
  const offersAcls = request.kind === 'import' && (view?.keptAcls !== undefined || 'includeAcls' in options);
  const asksFormat = view?.unknownFormats !== undefined || hasAnswer(choice);
  const asksEscapes =
    request.kind === 'replaceText' && (view?.escapedCount ?? view?.misread ?? escapes) !== undefined;
  return {
    onParentAcl: (isUsed) =>
      onChoose(
        hasRelatives
          ? { inheritAcl: isUsed ? undefined : false }
          : { inheritAcl: undefined, parentAcl: isUsed },
      ),
    aclChoices: (
      <>
        {question && (
          <AclQuestion question={question} answer={newAcl} onAnswer={(next) => onChoose({ newAcl: next })} />
        )}
        {offersAcls && <IncludeAcls kept={view?.keptAcls} isOn={includeAcls === true} onChoose={onChoose} />}
      </>
    ),
    counterChoice: (view?.unnumbered !== undefined || 'counters' in options) && (
      <Detail>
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
    <Switch checked={isOn} onChange={(isAll) => onChoose({ counters: isAll ? 'all' : undefined })}>
      {t('keepCounters')}
    </Switch>
  );
}

interface IncludeAclsProps extends Pick<PlanChoicesProps, 'onChoose'> {
  readonly kept: JobView['keptAcls'];
  readonly isOn: boolean;
}

function IncludeAcls({ kept, isOn, onChoose }: IncludeAclsProps) {
  const t = useTranslations('jobs');
  return (
    <div className="flex flex-col gap-1">
      {kept && <Note tone="note" text={t('otherAcls', { count: kept.count })} paths={kept.listed} />}
      <Switch checked={isOn} onChange={(isIncluded) => onChoose({ includeAcls: isIncluded || undefined })}>
        {t('includeAcls')}
      </Switch>
    </div>
  );
}
