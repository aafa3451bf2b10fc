'use client';

import { useTranslations } from 'use-intl';
import { EscapesChoice, RadioChoice } from '@/components/review/readings';
import { Switch } from '@/components/ui/switch';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { keyValueFormats } from '@/lib/api/text-choices';
import type { TextWriting } from '@/lib/api/text-writing';
import type { JobWindowProps } from './job-window';

/** What the user chose in the review. */
export interface Choice extends Pick<JobView, 'exposed'> {
  readonly options?: TextWriting & {
    readonly parentAcl?: boolean;
    readonly keepAcls?: boolean;
    readonly asItIs?: true;
  };
  readonly revision?: string;
}

interface PlanChoicesProps {
  readonly request: JobRequest;
  readonly view: JobView | undefined;
  readonly choice: Choice;
  readonly onChoose: (options: NonNullable<Choice['options']>) => void;
}

/** An answer without a format keeps the plan as it is. */
const hasAnswer = ({ options = {} }: Choice): boolean => 'keyValueFormat' in options;

/** Each choice appears once the plan shows that it makes a difference, and stays while the job is planned again. */
export function choicesOf(
  props: PlanChoicesProps,
): Pick<JobWindowProps, 'aclChoice' | 'textChoices' | 'isUndecided'> {
  const { request, view, choice, onChoose } = props;
  const { keepAcls, escapes } = choice.options ?? {};
  const asksFormat = view?.unknownFormats !== undefined || hasAnswer(choice);
  const asksEscapes =
    request.kind === 'replaceText' && (view?.escapedCount ?? view?.misread ?? escapes) !== undefined;
  return {
    aclChoice: request.kind === 'bringOver' && (view?.keptAcls ?? keepAcls) !== undefined && (
      <SyncAcls keepsAcls={request.keepAcls === true} onChoose={onChoose} />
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

function SyncAcls({
  keepsAcls,
  onChoose,
}: Pick<PlanChoicesProps, 'onChoose'> & { readonly keepsAcls: boolean }) {
  const t = useTranslations('jobs');
  return (
    <Switch checked={!keepsAcls} onChange={(isOn) => onChoose({ keepAcls: !isOn })}>
      {t('syncAcls')}
    </Switch>
  );
}
