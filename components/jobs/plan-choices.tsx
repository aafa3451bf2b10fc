'use client';

import { useTranslations } from 'use-intl';
import { EscapesChoice, RadioChoice } from '@/components/review/readings';
import { Switch } from '@/components/ui/switch';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { keyValueFormats } from '@/lib/api/text-choices';
import type { TextWriting } from '@/lib/api/text-writing';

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

export const awaitsFormat = (view: JobView | undefined, choice: Choice): boolean =>
  view?.state === 'planned' &&
  view.approval === null &&
  view.unknownFormats !== undefined &&
  !hasAnswer(choice);

/** Each choice appears once the plan shows that it makes a difference, and stays while the job is planned again. */
export function PlanChoices({ request, view, choice, onChoose }: PlanChoicesProps) {
  const t = useTranslations();
  const { keepAcls, escapes, keyValueFormat } = choice.options ?? {};
  return (
    <>
      {(view?.unknownFormats !== undefined || hasAnswer(choice)) && (
        <RadioChoice
          label={t('readings.format')}
          value={hasAnswer(choice) ? (keyValueFormat ?? 'other') : undefined}
          options={[...keyValueFormats, 'other' as const].map((one) => [one, t(`readings.${one}`)])}
          onChange={(format) => onChoose({ keyValueFormat: format === 'other' ? undefined : format })}
        />
      )}
      {request.kind === 'replaceText' && (view?.escapedCount ?? view?.misread ?? escapes) !== undefined && (
        <EscapesChoice value={escapes} onChange={(next) => onChoose({ escapes: next })} />
      )}
      {request.kind === 'bringOver' && (view?.keptAcls ?? keepAcls) !== undefined && (
        <Switch checked={request.keepAcls !== true} onChange={(isOn) => onChoose({ keepAcls: !isOn })}>
          {t('jobs.syncAcls')}
        </Switch>
      )}
    </>
  );
}
