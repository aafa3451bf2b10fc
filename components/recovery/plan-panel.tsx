'use client';

import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Field, Input } from '@/components/ui/input';
import { useMemberNames } from '@/components/ui/member-names';
import { Panel } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import { TimeField } from '@/components/ui/time-field';
import type { RecoveryResponse } from '@/lib/api/recovery';
import { formatAbsolute } from '@/lib/base/format';
import { defaultOut, downloadKey, plans, undecidedKey, type Choice, type Query, type Source } from './choice';
import { StepList } from './step-list';
import { stepsOf } from './steps';

export interface PlanPanelProps {
  readonly view: RecoveryResponse;
  readonly choice: Choice;
  readonly query: Query;
  readonly onQuery: (change: Partial<Query>) => void;
  /** Only offers the plans. */
  readonly isFolded: boolean;
}

/** The chosen plan, with its settings and its steps. */
export function PlanPanel(props: PlanPanelProps) {
  const { nameOf } = useMemberNames();
  const { view, choice, onQuery } = props;
  const t = useTranslations('recovery');
  const { plan, member } = choice;
  const isStandalone = view.kind === 'standalone';
  const offered = plans.filter((one) => !isStandalone || one !== 'member');
  const keyOf = (one: Choice['plan']) => (isStandalone && one === 'quorum' ? 'standalone' : one);
  const title = t(`plans.${keyOf(plan)}.title`);
  if (props.isFolded)
    return (
      <div role="group" aria-label={t('plan')} className="flex flex-wrap gap-2">
        {offered.map((one) => (
          <Button
            key={one}
            className="!h-auto min-h-7 max-w-full !whitespace-normal"
            onClick={() => onQuery({ plan: one })}
          >
            {t(`plans.${keyOf(one)}.title`)}
          </Button>
        ))}
      </div>
    );
  const fields = <BuildFields {...props} />;
  return (
    <Panel
      flush
      title={title}
      actions={
        <Segmented
          label={t('plan')}
          value={plan}
          onChange={(next) => onQuery({ plan: next })}
          options={offered.map((value) => ({ value, label: t(`plans.${keyOf(value)}.name`) }))}
        />
      }
    >
      <div className="flex flex-col gap-2 border-b border-line p-3">
        <p className="max-w-[110ch]">{t(`plans.${keyOf(plan)}.text`)}</p>
        <p className="max-w-[110ch] text-ink-2">{t('howToRun')}</p>
        {view.chroot !== '' && <Warning text={t('chroot', { chroot: view.chroot })} />}
        {view.isBundled && <Warning text={t('bundled')} />}
        {plan === 'member' && (
          <Field label={t('fields.member')} className="w-80 max-w-full">
            <Select
              value={member.name}
              onChange={(name) => onQuery({ plan, member: name })}
              options={view.members.map(({ name }) => ({
                value: name,
                label: nameOf(name),
                detail: nameOf(name) === name ? null : name,
              }))}
            />
          </Field>
        )}
        {plan === 'time' && choice.source.key !== downloadKey && (
          <div className="w-60 max-w-full">
            <TimeField
              label={t('fields.at')}
              value={choice.at}
              onChange={(at) => onQuery({ plan, at, since: view.at })}
            />
          </div>
        )}
      </div>
      <StepList label={title} steps={stepsOf(view, choice)} fields={{ build: fields, unpack: fields }} />
    </Panel>
  );
}

export function Warning({ title, text }: { readonly title?: string; readonly text: string }) {
  return (
    <div role="note" className="flex items-start gap-2 rounded-base bg-warn-soft px-3 py-2 wrap-anywhere">
      <TriangleAlert aria-hidden size={15} className="mt-0.5 shrink-0 text-warn-text" />
      <p>
        {title !== undefined && <strong className="font-semibold">{title} </strong>}
        {text}
      </p>
    </div>
  );
}

function BuildFields({ view, choice, query, onQuery }: PlanPanelProps) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('recovery.fields');
  const { locale, zone } = useDisplay();
  const { plan, source, sources, at } = choice;
  const labelOf = ({ key, member, span }: Source) =>
    (member && nameOf(member.name)) ??
    (span
      ? t('recorder', { time: formatAbsolute(span.to.at, locale, zone) })
      : t(key === downloadKey || key === undecidedKey ? key : 'file'));
  const isOutside = source.span && at !== null && (at < source.span.from.at || at > source.span.to.at);
  return (
    <>
      <div className="flex flex-wrap gap-3">
        <Field label={t('source')} className="w-80 max-w-full">
          <Select
            value={source.key}
            onChange={(key) => onQuery({ source: key })}
            options={sources.map((one) => ({ value: one.key, label: labelOf(one), detail: one.zxid }))}
          />
        </Field>
        <Field
          label={t('out')}
          error={choice.out === null ? t('outInvalid') : undefined}
          className="w-80 max-w-full"
        >
          <Input
            mono
            value={query.out ?? ''}
            placeholder={defaultOut(view, choice.at)}
            onChange={({ target }) => onQuery({ out: target.value || null })}
          />
        </Field>
      </div>
      {plan !== 'time' && source.isBehind && <Warning text={t('behind')} />}
      {source.key === undecidedKey && <Warning text={t('newestUnknown')} />}
      {isOutside && <Warning text={t('outside')} />}
    </>
  );
}
