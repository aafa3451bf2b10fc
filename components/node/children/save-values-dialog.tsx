'use client';

import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { MergeView } from '@/components/editing/merge-view';
import { WarningNote } from '@/components/editing/save-dialog';
import { outcomeOf } from '@/components/editing/use-save';
import { SystemWarnings } from '@/components/lenses/system-warnings';
import { Button } from '@/components/ui/button';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import { Dialog } from '@/components/ui/dialog';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { ErrorNote } from '@/components/ui/states';
import { SubmitButton, SubmitFields } from '@/components/ui/submit-fields';
import { Switch } from '@/components/ui/switch';
import { isApiError } from '@/lib/api/errors';
import { setValuesMax } from '@/lib/api/limits';
import { decodeText } from '@/lib/data/values/bytes';
import { nodeName } from '@/lib/protocol/path';
import { ChangeView } from '../save/change-view';
import { ChangedFields } from '../save/changed-fields';
import type { Value } from '../save/value-merger';
import { decodingOf, type Draft } from '../value/draft';
import { useSyntaxMessage } from '../value/use-syntax-error';
import { isShortLine } from './cell-value';
import { useSaveValues, type PlannedValue, type SaveValuesProps } from './use-save-values';
import type { ExcludedValue } from './values-review';

/** Reviews the changed values of a znode's children, each merged with what other clients have changed. */
export function SaveValuesDialog(props: SaveValuesProps) {
  const { cluster, path, onClose } = props;
  const t = useTranslations('node.children.save');
  const [editing, jobs, common] = [
    useTranslations('editing'),
    useTranslations('jobs'),
    useTranslations('common'),
  ];
  const { review, values, count, submission, isBusy, wasOutdated, error, save } = useSaveValues(props);
  const body = useRef<HTMLDivElement>(null);
  const primary = useRef<HTMLButtonElement>(null);
  const [accepted, setAccepted] = useState<readonly ExcludedValue[] | null>(null);
  // The pressed button has lost the focus. A second Enter must not save a merge that the user has not seen.
  useEffect(() => {
    if (wasOutdated || error !== null) body.current?.focus();
  }, [review, wasOutdated, error]);
  if (review === null) return null;
  const { excluded } = review;
  // The write was applied, or may have been.
  const isOver = outcomeOf(error) === 'unknown' || isApiError(error, 'RECREATED_DURING_WRITE');
  const isDecided = values.length > 0 && values.every(({ plan }) => plan.state !== 'conflicts');
  const isReady = isDecided && (excluded.length === 0 || accepted === excluded) && !isOver;
  const hasSyntaxError = values.some(({ syntax, plan }) => syntax !== null && plan.state !== 'same');
  const firstFocus = {
    get current(): HTMLElement | null {
      if (!isReady || hasSyntaxError) return body.current;
      return primary.current?.disabled === false
        ? primary.current
        : body.current!.querySelector('input[required]');
    },
  };
  return (
    <Dialog
      open
      cluster={cluster}
      size="large"
      initialFocus={firstFocus}
      onOpenChange={(open) => !open && !isBusy && onClose()}
      onSubmit={() => isReady && submission.isReady && !isBusy && !hasSyntaxError && void save()}
      title={t('title', { count: values.length + excluded.length })}
      description={
        <>
          <ChangeTargetNote path={path} />
          {t('together')}
        </>
      }
      footer={
        <>
          <Button disabled={isBusy} onClick={onClose}>
            {common(isOver ? 'close' : 'cancel')}
          </Button>
          <SubmitButton
            ref={primary}
            cluster={cluster}
            submission={submission}
            busy={isBusy}
            disabled={!isReady}
            // The Enter that opened the dialog may still be held down.
            onKeyDown={(event) => event.repeat && event.key === 'Enter' && event.preventDefault()}
            onClick={() => void save()}
          >
            {hasSyntaxError
              ? editing('value.saveAnyway')
              : count === 0
                ? editing('merge.done')
                : jobs('run.setValues', { count })}
          </SubmitButton>
        </>
      }
    >
      <div ref={body} tabIndex={-1} className="flex flex-col gap-3 outline-none">
        {error !== null && <ErrorNote error={error} subject={path} />}
        {wasOutdated && <WarningNote>{t('outdated')}</WarningNote>}
        {excluded.length > 0 && <Excluded excluded={excluded} />}
        {excluded.length > 0 && values.length > 0 && (
          <Switch checked={accepted === excluded} onChange={(isOn) => setAccepted(isOn ? excluded : null)}>
            {t('onlyOthers')}
          </Switch>
        )}
        {values.map((value) => (
          <ValueChange key={value.key.path} value={value} />
        ))}
        <SubmitFields submission={submission} />
      </div>
    </Dialog>
  );
}

function Excluded({ excluded }: { readonly excluded: readonly ExcludedValue[] }) {
  const t = useTranslations('node.children.save');
  return (
    <div role="alert" className="rounded-base bg-warn-soft px-3 py-2 text-sm">
      <p className="font-medium text-warn-text">{t('excluded', { count: excluded.length })}</p>
      <ul className="wrap-anywhere">
        {excluded.map(({ key, cause }) => (
          <li key={key.path}>
            <span className="font-mono text-xs">
              <ReadablePath path={nodeName(key.path)} />
            </span>
            {' · '}
            {t(`causes.${cause}`, { max: String(setValuesMax) })}
          </li>
        ))}
      </ul>
    </div>
  );
}

function ValueChange({ value }: { readonly value: PlannedValue }) {
  const { key, draft, edit, current, plan, syntax } = value;
  const t = useTranslations('editing');
  const syntaxMessage = useSyntaxMessage();
  const readable = useReadablePath();
  const name = nodeName(key.path);
  const theirs = current!.content as Value;
  const isMerged = plan.drift !== 'none' && plan.conflicts.length === 0 && plan.state === 'ready';
  return (
    <section aria-label={readable(name)} className="flex flex-col gap-1 border-b border-line pb-3">
      <h3 className="font-mono text-xs font-medium wrap-anywhere">
        <ReadablePath path={name} />
      </h3>
      {plan.drift !== 'none' && (
        <p className="text-sm font-medium text-warn-text">{t(`drift.${plan.drift}`)}</p>
      )}
      <SystemWarnings cluster={key.cluster} path={key.path} />
      {syntax !== null && <WarningNote>{syntaxMessage(syntax)}</WarningNote>}
      <MergeView merge={value} />
      {isMerged && (
        <>
          <p className="text-xs text-ink-2">{t('merge.theirChanges')}</p>
          <Change draft={draft} before={edit.base.content} after={theirs} />
          <p className="text-xs text-ink-2">{t('merge.result')}</p>
        </>
      )}
      {plan.state === 'same' && <p className="text-sm">{t('merge.same')}</p>}
      {plan.state === 'ready' && <Change draft={draft} before={theirs} after={plan.content} />}
    </section>
  );
}

/** Returns null unless the value is a short line. */
function lineOf(value: Value): string | null {
  const text = value && decodeText(value);
  return text !== null && isShortLine(text) ? text || '""' : null;
}

function Change({
  draft,
  before,
  after,
}: {
  readonly draft: Draft;
  readonly before: Value;
  readonly after: Value;
}) {
  const t = useTranslations('jobs.items');
  const how = useMemo(() => ({ ...decodingOf(draft), form: draft.open.form }), [draft]);
  const [from, to] = [lineOf(before), lineOf(after)];
  if (from !== null && to !== null && draft.shape !== 'json' && draft.open.form === 'utf-8')
    return <ChangedFields changes={[{ before: from, after: to }]} more={0} />;
  return (
    <ChangeView
      before={before}
      after={after}
      beforeLabel={t('before')}
      afterLabel={t('after')}
      shape={draft.shape}
      how={how}
    />
  );
}
