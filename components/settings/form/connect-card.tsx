'use client';

import { ChevronRight } from 'lucide-react';
import { useEffect, useId, useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Input } from '@/components/ui/input';
import { Panel } from '@/components/ui/panel';
import { RestoredNote } from '@/components/ui/restored-note';
import { ErrorNote } from '@/components/ui/states';
import type { ConnectionTestResponse } from '@/lib/api/managed-clusters';
import { AllowedHosts, NameField, pasteLines } from './address-fields';
import { DetailFields } from './detail-fields';
import { NewCredential } from './digest-fields';
import { emptyDraft, withMembers } from './draft';
import { ExistingNote } from './existing-note';
import { useFieldError } from './fields';
import { MemberOffer, OfferBand, useMemberChoice, type MemberChoice } from './member-offer';
import { SecurityFields } from './security-fields';
import { ConnectButton } from './connect-button';
import { TestFailure } from './test-failure';
import { causeOf, needsAttention } from './test-outcome';
import { HostKeyOffer } from './test-result';
import { useClusterForm, type ClusterFormState } from './use-cluster-form';

interface ConnectCardProps {
  readonly hosts: readonly string[] | null;
  readonly title: string | undefined;
  readonly isPrimary: boolean;
}

const hasOthers = ({ checkedMembers }: ConnectionTestResponse): boolean => checkedMembers.length > 0;
const stopsAt = (result: ConnectionTestResponse): boolean => needsAttention(result) || hasOthers(result);

/** Adds a cluster with one field and one button. It stops only for a failed test, or to offer other members. */
export function ConnectCard({ hosts, title, isPrimary }: ConnectCardProps) {
  const t = useTranslations('settings.form');
  const form = useClusterForm({ kind: 'connect', cluster: null, stopsAt });
  const { element, fields, busy, run } = form;
  const result = form.isResultCurrent && !form.isTesting ? form.result : null;
  const choice = useMemberChoice(form.result);
  /** The failed test in spite of which the user wants to add the cluster. */
  const [accepted, setAccepted] = useState<ConnectionTestResponse | null>(null);
  const failed = result !== null && needsAttention(result) && result !== accepted ? result : null;
  const passed = failed === null && busy !== 'testAndSave' ? result : null;
  const offered = passed !== null && hasOthers(passed) ? passed : null;
  const add = (members: readonly string[]): void =>
    run('save', { connect: withMembers(fields.draft.connect, members) });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (offered === null) run('testAndSave');
    else add(choice.chosen);
  };
  // A jump host cannot be stored without its key.
  const canAdd = !fields.draft.ssh || fields.draft['ssh.hostKey'].trim() !== '';
  return (
    <form ref={element} method="post" noValidate onSubmit={submit}>
      <Panel flush>
        <div className="flex flex-col gap-2 px-3 pt-3 pb-2">
          {title !== undefined && <h2 className="text-sm">{title}</h2>}
          {form.input.isRestored && <RestoredNote onDiscard={form.input.discard} />}
          <ConnectField form={form} hosts={hosts} autoFocus={isPrimary} isPrimary={isPrimary && !offered} />
          {form.error !== null && <ErrorNote error={form.error} />}
        </div>
        {failed?.hostKey && (
          <HostKeyOffer hostKey={failed.hostKey} onTrust={(changes) => run('testAndSave', changes)} />
        )}
        {failed?.hostKey === null && (
          <TestFailure result={failed}>
            {canAdd && (
              <Button
                busy={busy === 'save'}
                onClick={() => (hasOthers(failed) ? setAccepted(failed) : add([]))}
              >
                {t('add.anyway')}
              </Button>
            )}
          </TestFailure>
        )}
        {offered !== null && (
          <OfferBand>
            <MemberOffer choice={choice} />
            <OfferButtons choice={choice} listed={offered.members.length} onAdd={add} />
          </OfferBand>
        )}
        <MoreFields form={form} isBelowBand={failed !== null || offered !== null} />
      </Panel>
    </form>
  );
}

interface ConnectFieldProps extends Pick<ConnectCardProps, 'hosts' | 'isPrimary'> {
  readonly form: ClusterFormState;
  readonly autoFocus: boolean;
}

function ConnectField({ form: { fields, busy }, hosts, autoFocus, isPrimary }: ConnectFieldProps) {
  const t = useTranslations('settings.form');
  const test = useTranslations('settings.test');
  const noteId = useId();
  const error = useFieldError()(fields.errors['connect']);
  return (
    <div>
      <div className="flex gap-2">
        <Input
          mono
          autoFocus={autoFocus}
          autoCapitalize="none"
          aria-label={t('connect')}
          aria-invalid={error !== undefined || undefined}
          aria-describedby={noteId}
          placeholder={t('add.placeholder')}
          value={fields.draft.connect}
          onChange={({ target }) => fields.change({ connect: target.value })}
          onPaste={(event) => pasteLines(fields, event)}
          className="text-ellipsis"
        />
        <ConnectButton tone={isPrimary ? 'primary' : 'default'} busy={busy !== null}>
          {t('add.connect')}
        </ConnectButton>
      </div>
      <div id={noteId} className="text-xs *:mt-1">
        {error !== undefined && <p className="text-danger-text">{error}</p>}
        {busy === null && <ExistingNote connect={fields.draft.connect} hasTunnel={fields.draft.ssh} />}
        {hosts !== null && (
          <p className="text-ink-3">
            <AllowedHosts hosts={hosts} />
          </p>
        )}
      </div>
      <p role="status" className="sr-only">
        {busy === 'testAndSave' && test('running')}
      </p>
    </div>
  );
}

interface OfferButtonsProps {
  readonly choice: MemberChoice;
  /** The number of members in the connection string. */
  readonly listed: number;
  readonly onAdd: (members: readonly string[]) => void;
}

/** The first button takes the focus, and adds what is selected. */
function OfferButtons({ choice: { members, chosen }, listed, onAdd }: OfferButtonsProps) {
  const t = useTranslations('settings.test.others');
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => first.current?.focus(), []);
  const only = t('only', { count: listed });
  const adding = t(chosen.length === members.length ? 'addAll' : 'addSome', {
    count: listed + chosen.length,
  });
  return (
    <div className="flex flex-wrap gap-2">
      <Button ref={first} tone="primary" onClick={() => onAdd(chosen)}>
        {chosen.length === 0 ? only : adding}
      </Button>
      {chosen.length > 0 && <Button onClick={() => onAdd([])}>{only}</Button>}
    </div>
  );
}

/** Unfolds for restored input, for an error in one of its fields, and if the test asks for credentials. */
function MoreFields({
  form,
  isBelowBand,
}: {
  readonly form: ClusterFormState;
  readonly isBelowBand: boolean;
}) {
  const t = useTranslations('settings.form');
  const { fields, result, rejections } = form;
  const [isOpen, setOpen] = useState(
    () => JSON.stringify({ ...fields.draft, connect: '' }) !== JSON.stringify(emptyDraft),
  );
  const [seen, setSeen] = useState({ result, rejections });
  if (seen.result !== result || seen.rejections !== rejections) {
    setSeen({ result, rejections });
    const { connect, ...folded } = fields.errors;
    const needsLogin =
      result !== null && result !== seen.result && causeOf(result)?.steps[0]!.step === 'login';
    if (needsLogin || connect?.kind === 'connect.password' || Object.keys(folded).length > 0) setOpen(true);
  }
  return (
    <>
      <div className={isBelowBand ? 'px-3 py-2' : 'px-3 pb-2'}>
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
          className="flex min-h-7 items-center gap-1 text-accent-text"
        >
          <ChevronRight aria-hidden size={14} className={isOpen ? 'rotate-90' : undefined} />
          {t('add.more')}
        </button>
      </div>
      {isOpen && (
        <>
          <div className="flex flex-col gap-3 px-3 pb-3">
            <NewCredential form={fields} index={0} />
            <NameField form={fields} />
          </div>
          <SecurityFields form={fields} />
          <DetailFields form={fields} />
        </>
      )}
    </>
  );
}
