'use client';

import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Note } from '@/components/review/note';
import { ReviewDialog } from '@/components/review/review-dialog';
import { useAdvice, type LoadedAdvice } from '@/components/review/use-advice';
import { useDisplay } from '@/components/ui/display';
import { presets } from '@/lib/api/acl-rules';
import { encodingName } from '@/lib/base/encodings';
import { formatNumber } from '@/lib/base/format';
import { Field, Input } from '@/components/ui/input';
import { RestoredNote } from '@/components/ui/restored-note';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import { ErrorNote } from '@/components/ui/states';
import { MoreAbout } from '@/components/terms/term';
import type { ClusterInfo } from '@/lib/api/clusters';
import { useClusterStatus } from '@/lib/queries/clusters';
import { createModes, type CreateMode } from '@/lib/queries/create-modes';
import { CommandLines } from '@/components/ui/equivalent-commands';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { createCommands } from '@/lib/shell/changes';
import { ValueInput } from '../value/value-input';
import { AclField } from './create-acl-field';
import {
  aclOf,
  validateCreateForm,
  dataNotations,
  hasTtl,
  isEphemeral,
  isSequential,
  isValid,
  lookupPath,
  createRequestOf,
  shapeOfForm,
  targetPath,
  ttlMax,
  ttlUnits,
  type CreateForm,
  type DataNotation,
  type TtlUnit,
} from './create-form';
import { useCreate, type CreateDialogProps } from './use-create';
import { useCreateForm, type CreateFormState } from './use-create-form';

/** The form for a new znode. Closing it keeps the input as a draft, and Cancel discards it. */
export function CreateDialog(props: CreateDialogProps) {
  const { cluster, parent, name, onClose } = props;
  const t = useTranslations('node.create');
  const readable = useReadablePath();
  const common = useTranslations('common');
  const state = useCreateForm(cluster, parent, name ?? '');
  const { form, set, missing } = state;
  const [tries, setTries] = useState(0);
  const tried = tries > 0;
  const fields = useRef<HTMLFormElement>(null);
  useEffect(() => fields.current?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus(), [tries]);
  const faults = validateCreateForm(parent, form);
  const { submission, create } = useCreate(props, state);
  const isModeRefused = submission.mode !== 'direct' && form.mode !== 'persistent';
  const path = lookupPath(parent, form);
  const advice = useCreateAdvice(cluster.id, path, form);
  const { shownAdvice, attempt, submit } = useConfirmation(state, advice, (named) => {
    if (path !== null && isValid(faults) && state.lacked === null) create.mutate({ path, named });
  });
  const cancel = (): void => {
    state.discard();
    onClose();
  };
  return (
    <ReviewDialog
      losesInput={false}
      cluster={cluster}
      title={t('title', { path: readable(parent) })}
      advice={shownAdvice}
      onParentAcl={() => set({ acl: 'parent' })}
      submission={submission}
      details={<CommandLines cluster={cluster} list={commandsOf(parent, state)} />}
      error={create.error}
      isBusy={create.isPending}
      confirm={{ label: t('submit'), disabled: isModeRefused, run: submit }}
      cancel={{ label: common('cancel'), run: cancel }}
      onAttempt={() => {
        attempt();
        setTries(tries + 1);
      }}
      onClose={onClose}
    >
      <form ref={fields} onSubmit={(event) => event.preventDefault()} className="flex flex-col gap-3">
        {state.isRestored && <RestoredNote onDiscard={state.discard} />}
        <Field
          label={t('name')}
          help={<NameHelp missing={missing} />}
          error={tried && faults.name !== null ? <NameError fault={faults.name} /> : undefined}
        >
          <Input
            data-request
            mono
            value={form.name}
            onFocus={() => state.setNaming(true)}
            onBlur={() => state.setNaming(false)}
            onChange={(event) => set({ name: event.target.value })}
          />
        </Field>
        {create.data === 'parentsUnnamed' && create.variables.path === path && (
          <Note role="alert" tone="note" text={t('parentsUnnamed')} />
        )}
        <DataField {...state} faults={faults.data} />
        {create.data === 'encodingUnnamed' && <Note role="alert" tone="note" text={t('encodingUnnamed')} />}
        <ModeField {...state} cluster={cluster} ttlFault={tried && faults.ttl} />
        {isModeRefused && <Note role="alert" text={t('persistentOnly')} />}
        <AclField
          cluster={cluster}
          ancestor={state.ancestor}
          parentAcl={state.parentAcl}
          chosen={form.acl}
          isChecked={tried}
          onChange={(acl) => set({ acl })}
        />
        {create.data === 'aclChanged' && <Note role="alert" text={t('aclChanged')} />}
        <ResultLine parent={parent} form={form} />
      </form>
    </ReviewDialog>
  );
}

/**
 * A confirmation may wait for the advice, and covers only the parents and the syntax error that were shown when it was given.
 * While a value is typed, only the editor shows its error, because the review's note would scroll the form.
 */
function useConfirmation(
  { form, missing }: CreateFormState,
  advice: LoadedAdvice,
  create: (named: readonly string[]) => void,
) {
  const [reviewed, setReviewed] = useState(form.data);
  const isReviewed = reviewed === form.data;
  const seen = useRef({ missing, isReviewed });
  return {
    shownAdvice: isReviewed ? advice : { ...advice, syntax: [] },
    attempt(): void {
      seen.current = { missing, isReviewed };
      setReviewed(form.data);
    },
    submit(): void {
      if (seen.current.isReviewed || advice.syntax.length === 0) create(seen.current.missing);
    },
  };
}

function useCreateAdvice(cluster: string, path: string | null, form: CreateForm) {
  const { acl: choice, notation, data: text } = form;
  const acl = choice === null || choice === 'parent' ? undefined : [...presets[choice]];
  const texts = path !== null && notation === 'text' ? [{ path, text, shape: shapeOfForm(form) }] : [];
  return useAdvice(cluster, path === null ? [] : [{ op: 'create', path, acl }], texts, true);
}

function commandsOf(parent: string, { form, parentAcl, missing, codec, lacked }: CreateFormState) {
  const acl = aclOf(form.acl, parentAcl);
  if (acl === null || codec === null || lacked !== null || !isValid(validateCreateForm(parent, form)))
    return null;
  return createCommands(createRequestOf(parent, form, false, acl, codec), missing);
}

/** Names the parents that will be created too. */
function NameHelp({ missing }: { readonly missing: readonly string[] }) {
  const t = useTranslations('node.create');
  const { locale } = useDisplay();
  const parts = new Intl.ListFormat(locale === 'en' ? 'en-GB' : locale).formatToParts(missing);
  const paths = () =>
    parts.map(({ type, value }) =>
      type === 'literal' ? (
        value.replace('和', ' 和 ')
      ) : (
        <span key={value} className="font-mono">
          <ReadablePath path={value} />
        </span>
      ),
    );
  return (
    <>
      {missing.length === 0 && t('nameHelp')}
      <span aria-live="polite" className="wrap-anywhere text-ink">
        {missing.length > 0 && t.rich('parents', { count: missing.length, paths })}
      </span>
    </>
  );
}

function NameError({ fault }: { readonly fault: 'empty' | 'path' }) {
  const t = useTranslations('node.create');
  const errors = useTranslations('errors.BAD_PATH');
  return fault === 'empty' ? t('nameEmpty') : errors('next');
}

interface PartProps {
  readonly form: CreateForm;
  readonly set: (change: Partial<CreateForm>) => void;
}

const modeTerms = {
  persistent: 'persistent',
  ephemeral: 'ephemeral',
  persistentSequential: 'sequential',
  ephemeralSequential: 'sequential',
  container: 'container',
  persistentWithTtl: 'ttl',
  persistentSequentialWithTtl: 'ttl',
} as const satisfies Record<CreateMode, string>;

function ModeField(props: CreateFormState & { readonly cluster: ClusterInfo; readonly ttlFault: boolean }) {
  const { form, set, cluster, modes } = props;
  const session = useClusterStatus(cluster.id)?.session;
  const t = useTranslations('node.create');
  const unsupported = new Map(
    modes.data?.modes
      .filter(({ supported }) => !supported)
      .map(({ mode, enableWith: line }) => [
        mode,
        line === null ? t('unsupportedNoLine') : t('unsupported', { line }),
      ]),
  );
  return (
    <div className="flex flex-col gap-2">
      <Field
        label={t('mode')}
        help={
          <>
            {t(`help.${form.mode}`)} <MoreAbout id={modeTerms[form.mode]} />
          </>
        }
      >
        <Select<CreateMode>
          value={form.mode}
          onChange={(mode) => set({ mode })}
          options={createModes.map((mode) => ({
            value: mode,
            label: t(`modes.${mode}`),
            disabled: unsupported.has(mode),
            detail: unsupported.get(mode),
          }))}
        />
      </Field>
      {modes.error !== null && <ErrorNote error={modes.error} />}
      {isEphemeral(form.mode) && (
        <Note text={t('ephemeralWarning', { session: session?.sessionId ?? '–' })} />
      )}
      {hasTtl(form.mode) && <TtlField form={form} set={set} fault={props.ttlFault} />}
    </div>
  );
}

/** The TTL as a whole number and a unit, limited to the protocol's maximum. */
function TtlField({ form, set, fault }: PartProps & { readonly fault: boolean }) {
  const t = useTranslations('node.create');
  const units = useTranslations('node.create.ttlUnits');
  const { locale } = useDisplay();
  const bounds = { max: formatNumber(ttlMax(form.ttlUnit), locale), unit: units(form.ttlUnit) };
  return (
    <div className="flex items-start gap-2">
      <Field
        label={t('ttl')}
        help={t('ttlHelp', bounds)}
        error={fault ? t('ttlFault', bounds) : undefined}
        className="min-w-0 grow"
      >
        <Input inputMode="numeric" value={form.ttl} onChange={(event) => set({ ttl: event.target.value })} />
      </Field>
      <Field label={t('ttlUnit')} className="w-36 shrink-0">
        <Select<TtlUnit>
          value={form.ttlUnit}
          onChange={(ttlUnit) => set({ ttlUnit })}
          options={ttlUnits.map((unit) => ({ value: unit, label: units(unit) }))}
        />
      </Field>
    </div>
  );
}

function DataField({
  form,
  set,
  faults,
  memoryOnly,
  encoding,
  lacked,
}: CreateFormState & { readonly faults: ReturnType<typeof validateCreateForm>['data'] }) {
  const t = useTranslations('node.create');
  const value = useTranslations('node.value');
  const editing = useTranslations('editing');
  const encodings = useTranslations('node.encoding');
  const name = encoding === null || encoding === 'utf-8' ? null : encodingName(encoding);
  const labels = { null: t('dataNull'), text: t('dataText'), hex: t('dataHex'), base64: t('dataBase64') };
  const at = faults === null ? '' : String(faults.at + 1);
  return (
    <div className="flex flex-col gap-1.5">
      {form.notation !== 'null' && (
        <Field
          label={t('data')}
          help={memoryOnly === null ? undefined : editing(`memoryOnly.${memoryOnly}`)}
          error={
            lacked !== null
              ? encodings('lacked', { encoding: name ?? '', character: lacked })
              : faults === null
                ? undefined
                : faults.notation === 'hex'
                  ? value('faults.hex', { at })
                  : value('faults.base64', { at })
          }
        >
          <ValueInput
            label={t('data')}
            text={form.data}
            shape={shapeOfForm(form)}
            onChange={(data) => set({ data })}
          />
        </Field>
      )}
      {form.notation === 'text' && name !== null && (
        <p className="text-xs text-ink-2">{encodings('written', { encoding: name })}</p>
      )}
      <Segmented<DataNotation>
        label={t('dataAs')}
        value={form.notation}
        onChange={(notation) => set({ notation })}
        options={dataNotations.map((notation) => ({ value: notation, label: labels[notation] }))}
        className="self-start"
      />
    </div>
  );
}

function ResultLine({ parent, form }: { readonly parent: string; readonly form: CreateForm }) {
  const t = useTranslations('node.create');
  const sequential = isSequential(form.mode);
  return (
    <p className="text-xs text-ink-2" role="status">
      {t('result')}{' '}
      <span className="font-mono break-all text-ink">
        <ReadablePath path={targetPath(parent, form)} />
        {sequential && <span className="text-ink-3">0000000000</span>}
      </span>
      {sequential && <> ({t('resultSequence')})</>}
    </p>
  );
}
