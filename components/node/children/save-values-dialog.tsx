'use client';

import { useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { MergedChange } from '@/components/editing/draft-review';
import { isFinal } from '@/components/editing/use-save';
import { ChangeGroups } from '@/components/review/change-groups';
import { Note } from '@/components/review/note';
import { ReviewDialog } from '@/components/review/review-dialog';
import { useAdvice } from '@/components/review/use-advice';
import { useReadablePath } from '@/components/ui/readable-path';
import { Switch } from '@/components/ui/switch';
import { groupChanges } from '@/lib/api/advice-rules';
import { setValuesMax } from '@/lib/api/limits';
import { nodeName } from '@/lib/protocol/path';
import { ChangeView } from '../save/change-view';
import { syntaxInputOf } from '../save/value-review';
import { decodingOf } from '../value/draft';
import { useSaveValues, type PlannedValue, type SaveValuesProps } from './use-save-values';
import type { ExcludedValue } from './values-review';

/** Reviews the changed values of a znode's children, each merged with what other clients have changed. */
export function SaveValuesDialog(props: SaveValuesProps) {
  const t = useTranslations('node.children.save');
  const all = useTranslations();
  const { review, values, writes, wasOutdated, save, ...state } = useSaveValues(props);
  const advice = useAdvice(
    props.cluster.id,
    writes.map(({ key: { path } }) => ({ op: 'set', path })),
    writes.map(({ draft }) => syntaxInputOf(draft)),
  );
  const [accepted, setAccepted] = useState<readonly ExcludedValue[] | null>(null);
  if (review === null) return null;
  const { excluded } = review;
  const count = writes.length;
  const isDecided = values.length > 0 && values.every(({ plan }) => plan.state !== 'conflicts');
  const isInvalid = advice.syntax.length > 0;
  const confirm = {
    label: all(
      isInvalid ? 'editing.value.saveAnyway' : count === 0 ? 'editing.merge.done' : 'jobs.run.setValues',
      { count },
    ),
    disabled: !isDecided || (excluded.length > 0 && accepted !== excluded),
    run: () => void save(),
  };
  const changes = values.flatMap(({ key, summary: value }) =>
    value === null ? [] : { op: 'set' as const, paths: [nodeName(key.path)], value },
  );
  const causes = excluded.map(({ key, cause, lacked }) => ({
    path: nodeName(key.path),
    note: lacked ? all('node.encoding.lacked', lacked) : t(`causes.${cause}`, { max: String(setValuesMax) }),
  }));
  return (
    <ReviewDialog
      {...props}
      {...state}
      title={t('title', { count })}
      isExpected={values.every(({ plan }) => plan.drift === 'none') && state.submission.mode === 'direct'}
      advice={advice}
      refusal={state.error ?? (wasOutdated && review)}
      confirm={isFinal(state.error) ? null : confirm}
      instead={isInvalid && { label: all('acl.lockout.back'), run: props.onClose }}
      details={<p className="text-ink-2">{all('jobs.meantime.atomic')}</p>}
    >
      {wasOutdated && <Note role="alert" text={t('outdated')} />}
      <ChangeGroups groups={groupChanges(changes)} />
      {values.map((value) => value.summary === null && <ValueChange key={value.key.path} value={value} />)}
      {excluded.length > 0 && (
        <Note role="alert" text={t('excluded', { count: excluded.length })} paths={causes}>
          {values.length > 0 && (
            <Switch checked={accepted === excluded} onChange={(isOn) => setAccepted(isOn ? excluded : null)}>
              {t('onlyOthers')}
            </Switch>
          )}
        </Note>
      )}
    </ReviewDialog>
  );
}

function ValueChange({ value }: { readonly value: PlannedValue }) {
  const { key, draft, plan } = value;
  const t = useTranslations();
  const name = useReadablePath()(nodeName(key.path));
  const how = useMemo(() => ({ ...decodingOf(draft), form: draft.open.form }), [draft]);
  const view = {
    beforeLabel: t('jobs.items.before'),
    afterLabel: t('jobs.items.after'),
    shape: draft.shape,
    how,
  };
  return (
    <section aria-label={name} className="flex flex-col gap-1">
      <h3 className="font-mono text-xs font-medium wrap-anywhere">{name}</h3>
      {plan.drift !== 'none' && (
        <p data-wide className="font-medium text-warn-text">
          {t(`editing.drift.${plan.drift}`)}
        </p>
      )}
      <MergedChange
        edit={value.edit}
        current={value.current}
        merge={value}
        showChange={(before, after) => <ChangeView before={before} after={after} {...view} />}
      />
    </section>
  );
}
