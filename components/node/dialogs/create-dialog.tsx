'use client';

import { useMutation } from '@tanstack/react-query';
import { useDeferredValue, useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { Field, Input, Textarea } from '@/components/ui/input';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import { ErrorNote } from '@/components/ui/states';
import { SubmitButton, SubmitFields, useSubmittedToast } from '@/components/ui/submit-fields';
import { MoreAbout } from '@/components/terms/term';
import { Switch } from '@/components/ui/switch';
import { useToast } from '@/components/ui/toast';
import { CopyLine } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import { presetNames, type PresetName } from '@/lib/api/acl-rules';
import type { ClusterView } from '@/lib/api/clusters';
import type { CreateNodeRequest } from '@/lib/api/znodes';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import { createModes, type CreateMode } from '@/lib/queries/create-modes';
import { parentPath, pathError } from '@/lib/protocol/path';
import { useSubmission } from '@/lib/queries/submission';
import { useCreateModes, useCreateNode, useMissingParents } from '@/lib/queries/znodes';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { createCommands } from '@/lib/shell/changes';
import {
  validateCreateForm,
  dataNotations,
  emptyForm,
  hasTtl,
  isEphemeral,
  isSequential,
  isValid,
  requestOf,
  targetPath,
  ttlMax,
  ttlUnits,
  type CreateForm,
  type DataNotation,
  type TtlUnit,
} from './create-form';

export interface CreateDialogProps {
  readonly cluster: ClusterView;
  readonly parent: string;
  /** The initial name, when a missing znode is being created. */
  readonly name?: string;
  readonly onClose: () => void;
  readonly onCreated: (path: string) => void;
}

/** The form for a new znode. It is remounted each time it opens. */
export function CreateDialog(props: CreateDialogProps) {
  const { cluster, parent, name, onClose } = props;
  const t = useTranslations('node.create');
  const common = useTranslations('common');
  const [form, setForm] = useState<CreateForm>({ ...emptyForm, name: name ?? '' });
  const [tried, setTried] = useState(false);
  const nameInput = useRef<HTMLInputElement>(null);
  const faults = validateCreateForm(parent, form);
  const missingParents = useMissingParentPaths(cluster.id, parent, form);
  const [withParents, setWithParents] = useState(false);
  const nearest = missingParents[0] === undefined ? parent : parentPath(missingParents[0]);
  // Until the name is complete, `*` represents it: only rules for any child match that.
  const named = form.name === '' || isSequential(form.mode) ? { ...form, name: `${form.name}*` } : form;
  const { submission, create } = useCreate(props, [...missingParents, targetPath(parent, named)]);
  const isModeRefused = submission.mode !== 'direct' && form.mode !== 'persistent';
  const blocked = isModeRefused || (missingParents.length > 0 && !withParents);
  const set = (change: Partial<CreateForm>): void => setForm((prev) => ({ ...prev, ...change }));
  const commands = () =>
    isValid(faults)
      ? createCommands(requestOf(parent, form, false), withParents ? missingParents : [])
      : null;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setTried(true);
    if (!isValid(faults)) return nameInput.current?.focus();
    create.mutate(requestOf(parent, form, withParents && missingParents.length > 0));
  };
  return (
    <Dialog
      open
      cluster={cluster}
      onOpenChange={(open) => !open && !create.isPending && onClose()}
      title={t('title', { path: parent })}
      initialFocus={nameInput}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <SubmitButton
            type="submit"
            form="create-node"
            cluster={cluster}
            submission={submission}
            busy={create.isPending}
            disabled={blocked}
          >
            {t('submit')}
          </SubmitButton>
        </>
      }
    >
      <form id="create-node" onSubmit={submit} className="flex flex-col gap-4">
        <Field
          label={t('name')}
          help={t('nameHelp')}
          error={tried && faults.name !== null ? <NameError fault={faults.name} /> : undefined}
        >
          <Input
            ref={nameInput}
            mono
            value={form.name}
            onChange={(event) => set({ name: event.target.value })}
          />
        </Field>
        {missingParents.length > 0 && (
          <MissingParentsField
            paths={missingParents}
            preset={form.preset}
            checked={withParents}
            onChange={setWithParents}
          />
        )}
        <ModeField cluster={cluster} parent={nearest} form={form} set={set} ttlFault={tried && faults.ttl} />
        {isModeRefused && (
          <p role="status" className="rounded-base bg-warn-soft px-3 py-2 text-sm text-warn-text">
            {t('persistentOnly')}
          </p>
        )}
        <DataField form={form} set={set} faults={faults.data} />
        <AclField cluster={cluster} preset={form.preset} onChange={(preset) => set({ preset })} />
        <SubmitFields submission={submission} />
        <ResultLine parent={parent} form={form} />
        <EquivalentCommands cluster={cluster} commands={commands} />
        {create.error !== null && <ErrorNote error={create.error} subject={targetPath(parent, form)} />}
      </form>
    </Dialog>
  );
}

/** Creates the znode, or submits its creation if one of the paths needs approval. Closes the dialog on success. */
function useCreate({ cluster, onClose, onCreated }: CreateDialogProps, paths: readonly string[]) {
  const t = useTranslations('node.create');
  const toast = useToast();
  const submission = useSubmission(cluster, paths);
  const announce = useSubmittedToast();
  const direct = useCreateNode(cluster.id);
  const finish = (path: string): void => {
    onClose();
    if (submission.mode === 'request') return announce('request', path);
    toast({ tone: 'good', title: t('created', { path }) });
    onCreated(path);
  };
  const create = useMutation({
    mutationFn: async (request: CreateNodeRequest): Promise<string> => {
      const { mode, reason, submit } = submission;
      if (mode === 'direct') return (await direct.mutateAsync({ ...request, reason })).path;
      const { path, data, acl } = request;
      await submit({ op: 'create', path, data, acl });
      return path;
    },
    onSuccess: finish,
    onError: (error) => {
      // The response was lost, but the console may have found the znode afterwards.
      const check = outcomeCheckOf(error);
      if (check?.found === 'applied' && check.path !== null) finish(check.path);
    },
  });
  return { submission, create };
}

/** Returns the missing parents of the new znode, or none while its path is invalid. */
function useMissingParentPaths(cluster: string, parent: string, form: CreateForm): readonly string[] {
  const path = useDeferredValue(targetPath(parent, form));
  const isPath = form.name !== '' && pathError(path) === null;
  return useMissingParents(cluster, isPath ? path : null).data?.missing ?? [];
}

interface MissingParentsFieldProps {
  readonly paths: readonly string[];
  readonly preset: PresetName;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}

/** Lists the missing parents. They are created only if the user agrees. */
function MissingParentsField({ paths, preset, checked, onChange }: MissingParentsFieldProps) {
  const t = useTranslations('node.create');
  return (
    <div className="flex flex-col gap-1.5 rounded-base bg-warn-soft px-3 py-2">
      <p role="status" className="text-sm text-warn-text">
        {t('lacking', { count: paths.length })}
      </p>
      <ul className="flex flex-col font-mono text-xs">
        {paths.map((path) => (
          <li key={path} className="wrap-anywhere">
            {path}
          </li>
        ))}
      </ul>
      <Switch checked={checked} onChange={onChange}>
        {t('withParents')}
      </Switch>
      <p className="text-xs text-ink-2">{t('parentsHow', { acl: t(`aclPresets.${preset}`) })}</p>
    </div>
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

function ModeField(
  props: PartProps & { readonly cluster: ClusterView; readonly parent: string; readonly ttlFault: boolean },
) {
  const { form, set, cluster, parent } = props;
  const t = useTranslations('node.create');
  const common = useTranslations('common');
  const modes = useCreateModes(cluster.id, parent, true);
  const known = new Map(modes.data?.modes.map((entry) => [entry.mode, entry]));
  const missing = modes.data?.modes.filter((entry) => !entry.supported) ?? [];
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
            disabled: known.get(mode)?.supported === false,
          }))}
        />
      </Field>
      {modes.error !== null && <ErrorNote error={modes.error} />}
      {[...new Set(missing.map((entry) => entry.enableWith))].map((line) => (
        <p key={line ?? ''} className="text-xs text-ink-2">
          {missing
            .filter((entry) => entry.enableWith === line)
            .map((entry) => t(`modes.${entry.mode}`))
            .join(' · ')}
          {': '}
          {line === null ? t('unsupportedNoLine') : t('unsupported')}{' '}
          {line !== null && <CopyLine line={line} what={common('configLine')} />}
        </p>
      ))}
      {isEphemeral(form.mode) && (
        <p className="rounded-base bg-warn-soft px-3 py-2 text-sm text-warn-text">
          {t('ephemeralWarning', { session: cluster.session.sessionId ?? '–' })}
        </p>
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
}: PartProps & { readonly faults: ReturnType<typeof validateCreateForm>['data'] }) {
  const t = useTranslations('node.create');
  const value = useTranslations('node.value');
  const labels = { null: t('dataNull'), text: t('dataText'), hex: t('dataHex'), base64: t('dataBase64') };
  const at = faults === null ? '' : String(faults.at + 1);
  return (
    <div className="flex flex-col gap-1.5">
      <p className="text-xs font-medium text-ink-2">{t('dataAs')}</p>
      <Segmented<DataNotation>
        label={t('dataAs')}
        value={form.notation}
        onChange={(notation) => set({ notation })}
        options={dataNotations.map((notation) => ({ value: notation, label: labels[notation] }))}
        className="self-start"
      />
      {form.notation !== 'null' && (
        <Field
          label={t('data')}
          error={
            faults === null
              ? undefined
              : faults.notation === 'hex'
                ? value('faults.hex', { at })
                : value('faults.base64', { at })
          }
        >
          <Textarea mono rows={5} value={form.data} onChange={(event) => set({ data: event.target.value })} />
        </Field>
      )}
    </div>
  );
}

function AclField(props: {
  readonly cluster: ClusterView;
  readonly preset: PresetName;
  readonly onChange: (preset: PresetName) => void;
}) {
  const t = useTranslations('node.create');
  const { authSchemes } = props.cluster;
  const needsAuth = props.preset === 'creatorAll' || props.preset === 'creatorAllWorldRead';
  const help = !needsAuth
    ? undefined
    : authSchemes.length === 0
      ? t('aclAuthNone')
      : t('aclAuth', { schemes: authSchemes.join(', ') });
  return (
    <Field label={t('acl')} help={help}>
      <Select<PresetName>
        value={props.preset}
        onChange={props.onChange}
        options={presetNames.map((preset) => ({ value: preset, label: t(`aclPresets.${preset}`) }))}
      />
    </Field>
  );
}

function ResultLine({ parent, form }: { readonly parent: string; readonly form: CreateForm }) {
  const t = useTranslations('node.create');
  const sequential = isSequential(form.mode);
  return (
    <p className="text-xs text-ink-2" role="status">
      {t('result')}{' '}
      <span className="font-mono break-all text-ink">
        <VisibleText text={targetPath(parent, form)} />
        {sequential && <span className="text-ink-3">0000000000</span>}
      </span>
      {sequential && <> ({t('resultSequence')})</>}
    </p>
  );
}
