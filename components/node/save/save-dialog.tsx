'use client';

import { useEffect, useMemo, useState, useRef, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { SystemWarnings } from '@/components/lenses/system-warnings';
import { Button } from '@/components/ui/button';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import { SubmitButton, SubmitFields } from '@/components/ui/submit-fields';
import type { ClusterView } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import { fromBase64 } from '@/lib/data/values/bytes';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { setCommands } from '@/lib/shell/changes';
import type { Draft } from '../value/draft';
import { checkText, type TextSyntaxError } from '../value/format-text';
import { ChangeView } from './change-view';
import { ConflictChoices, ConflictView } from './conflict-view';
import type { Save, SaveStep } from './use-save';

export interface SaveDialogProps {
  readonly cluster: ClusterView;
  readonly draft: Draft;
  readonly save: Save;
  /** Makes their value the new base and continues editing. */
  readonly onKeep: (stored: Uint8Array | null, version: number) => void;
  readonly onDiscard: () => void;
  readonly onRecreate: (stored: Uint8Array | null) => void;
}

/** One dialog for all steps of a save: review, conflict and unknown outcome. */
export function SaveDialog(props: SaveDialogProps) {
  const { cluster, draft, save } = props;
  const { step } = save;
  const t = useTranslations('node');
  const theirs = step.kind === 'conflict' ? step.details.stat : null;
  const primary = useRef<HTMLButtonElement>(null);
  return (
    <Dialog
      cluster={cluster}
      initialFocus={primary}
      open={step.kind !== 'idle'}
      onOpenChange={(open) => !open && step.kind !== 'saving' && save.close()}
      size={step.kind === 'conflict' ? 'wide' : step.kind === 'unknown' ? 'small' : 'large'}
      title={titleOf(t, step, draft)}
      description={
        <>
          <ChangeTargetNote path={draft.path} />
          <Description step={step} draft={draft} />
        </>
      }
      footer={<Footer {...props} primary={primary} />}
    >
      <div className="flex flex-col gap-3">
        {step.kind !== 'idle' && <SystemWarnings cluster={cluster.id} path={draft.path} />}
        <Body draft={draft} step={step} />
        {step.kind !== 'unknown' && <SubmitFields submission={save.submission} />}
        {step.kind !== 'idle' && step.kind !== 'unknown' && (
          <EquivalentCommands
            cluster={cluster}
            commands={() => setCommands(draft.path, step.stored, theirs?.version ?? draft.version)}
          />
        )}
      </div>
    </Dialog>
  );
}

type NodeTranslator = ReturnType<typeof useTranslations<'node'>>;

function titleOf(t: NodeTranslator, step: SaveStep, draft: Draft): string {
  if (step.kind === 'conflict') return t('conflict.title');
  if (step.kind === 'unknown') return t('unknown.title');
  return draft.toNull ? t('save.setNullTitle') : t('save.title');
}

function Description({ step, draft }: { readonly step: SaveStep; readonly draft: Draft }) {
  const t = useTranslations('node');
  if (step.kind === 'unknown') return null;
  if (step.kind !== 'conflict') return t('save.description', { version: String(draft.version) });
  const theirs = step.details.stat;
  if (theirs === null) return t('conflict.deleted');
  return t('conflict.description', { base: String(draft.version), theirs: String(theirs.version) });
}

function Body({ draft, step }: { readonly draft: Draft; readonly step: SaveStep }) {
  const t = useTranslations('node.save');
  const { path, raw } = draft;
  const { form, protobuf } = draft.open;
  const how = useMemo(() => ({ path, raw, form, protobuf }), [path, raw, form, protobuf]);
  if (step.kind === 'idle') return null;
  if (step.kind === 'conflict')
    return <ConflictView draft={draft} mine={step.stored} details={step.details} />;
  if (step.kind === 'unknown') return <ErrorNote error={step.error} subject={draft.path} />;
  return (
    <div className="flex flex-col gap-3">
      {step.kind === 'review' && step.error !== null && <SaveError error={step.error} path={draft.path} />}
      <InvalidNote draft={draft} />
      <ChangeView
        before={draft.stored}
        after={step.stored}
        beforeLabel={t('before', { version: String(draft.version) })}
        afterLabel={t('after')}
        shape={draft.shape}
        how={how}
      />
    </div>
  );
}

function SaveError({ error, path }: { readonly error: unknown; readonly path: string }) {
  const t = useTranslations('node.save');
  if (isApiError(error, 'NO_NODE')) {
    return <p className="rounded-base bg-warn-soft px-3 py-2 text-sm text-warn-text">{t('gone')}</p>;
  }
  return <ErrorNote error={error} subject={path} />;
}

/** Warns if the value is no longer valid in its format. It can still be saved. */
function InvalidNote({ draft }: { readonly draft: Draft }) {
  const t = useTranslations('node');
  const [fault, setFault] = useState<TextSyntaxError | null>(null);
  useEffect(() => {
    let stale = false;
    void checkText(draft.shape, draft.text).then((found) => !stale && setFault(found));
    return () => {
      stale = true;
    };
  }, [draft.shape, draft.text]);
  if (fault === null || draft.toNull) return null;
  return (
    <p className="rounded-base bg-warn-soft px-3 py-2 text-sm text-warn-text">
      {t('save.invalid', {
        shape: t(`value.shapes.${draft.shape}`),
        message:
          fault.line === null
            ? fault.message
            : t('value.fault', { line: String(fault.line), message: fault.message }),
      })}
    </p>
  );
}

interface FooterProps extends SaveDialogProps {
  /** The button that loses no data. It has the initial focus. */
  readonly primary: RefObject<HTMLButtonElement | null>;
}

function Footer({ cluster, draft, save, onKeep, onDiscard, onRecreate, primary }: FooterProps) {
  const t = useTranslations('node');
  const common = useTranslations('common');
  const { step } = save;
  const { submission } = save;
  if (step.kind === 'conflict') {
    const { stat, data } = step.details;
    return (
      <ConflictChoices
        details={step.details}
        primary={primary}
        needsReason={!submission.isReady}
        isRequest={submission.mode === 'request'}
        onDiscard={onDiscard}
        onKeep={() => onKeep(data === null ? null : fromBase64(data), stat?.version ?? draft.version)}
        onOverwrite={() => void save.send(stat?.version ?? draft.version)}
      />
    );
  }
  if (step.kind === 'unknown') {
    return (
      <Button ref={primary} onClick={save.close}>
        {common('close')}
      </Button>
    );
  }
  const gone = step.kind === 'review' && isApiError(step.error, 'NO_NODE');
  return (
    <>
      <Button onClick={save.close} disabled={step.kind === 'saving'}>
        {common('cancel')}
      </Button>
      <SubmitButton
        ref={primary}
        cluster={cluster}
        submission={submission}
        busy={step.kind === 'saving'}
        onClick={() => (gone ? onRecreate(step.stored) : void save.send(draft.version))}
      >
        {t(gone ? 'save.recreate' : 'save.confirm')}
      </SubmitButton>
    </>
  );
}
