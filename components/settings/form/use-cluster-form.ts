'use client';

import { useState } from 'react';
import type { ConnectionTestResponse, ManagedCluster } from '@/lib/api/managed-clusters';
import { useClusterSave, useConnectionTest } from '@/lib/queries/settings';
import { connectionOf, draftOf, emptyDraft, requestOf, type Draft } from './draft';
import { draftErrors, serverErrors, withoutFields, type FieldErrors } from './field-errors';
import { needsAttention } from './test-outcome';
import { useKeptInput } from './use-kept-input';

/** The znode for which the form adds credentials, and the values that the form starts with. */
export interface Unlock {
  readonly cluster: string;
  readonly path: string;
  readonly start: Draft;
}

export interface FieldsState {
  readonly draft: Draft;
  readonly errors: FieldErrors;
  /** The secrets that the server keeps if their fields stay empty. */
  readonly storedSecrets: readonly string[];
  readonly isNew: boolean;
  readonly change: (changes: Partial<Draft>) => void;
}

interface Failure {
  readonly fields: FieldErrors;
  readonly error: unknown;
}

interface FinishedTest {
  readonly connection: string;
  readonly result: ConnectionTestResponse;
}

const connectionKey = (draft: Draft): string => JSON.stringify(connectionOf(draft));

/** The server replaces an SSH key and its passphrase together. */
function keptSecrets(stored: readonly string[], draft: Draft): readonly string[] {
  const replacesSsh = draft['ssh.key'] !== '' || draft['ssh.secret'] !== '';
  return replacesSsh ? stored.filter((path) => !path.startsWith('ssh.')) : stored;
}

/** The state of the form. Saving tests a new connection first, and stops once if that finds a problem. */
export function useClusterForm(
  cluster: ManagedCluster | null,
  unlock: Unlock | undefined,
  onSaved: (saved: ManagedCluster, otherMembers: number) => Promise<void>,
) {
  const [initial] = useState(() => unlock?.start ?? (cluster === null ? emptyDraft : draftOf(cluster)));
  const { draft, setDraft, ...input } = useKeptInput(`${cluster?.id} ${unlock?.cluster}`, initial);
  const [failure, setFailure] = useState<Failure | null>(null);
  /** Changes with each rejected attempt, but not when the user fixes a field. */
  const [rejections, setRejections] = useState(0);
  const [tested, setTested] = useState<FinishedTest | null>(null);
  const [busy, setBusy] = useState<'test' | 'save' | null>(null);
  const connectionTest = useConnectionTest();
  const saving = useClusterSave(cluster?.id ?? null);
  const storedSecrets = keptSecrets(cluster?.storedSecrets ?? [], draft);
  const current = tested?.connection === connectionKey(draft) ? tested.result : null;

  const reject = (fields: FieldErrors, error: unknown): void => {
    setFailure({ fields, error });
    setRejections((count) => count + 1);
  };
  const attempt = async (
    kind: 'test' | 'save',
    values: Draft,
    work: () => Promise<unknown>,
  ): Promise<void> => {
    if (busy !== null) return;
    const invalid = draftErrors(values, storedSecrets);
    if (Object.keys(invalid).length > 0) return reject(invalid, null);
    setFailure(null);
    setBusy(kind);
    try {
      await work();
    } catch (error) {
      const fields = serverErrors(error);
      reject(fields ?? {}, fields === null ? error : null);
    } finally {
      setBusy(null);
    }
  };
  const runTest = async (values: Draft): Promise<ConnectionTestResponse> => {
    const result = await connectionTest.mutateAsync({ ...connectionOf(values), id: cluster?.id });
    setTested({ connection: connectionKey(values), result });
    return result;
  };
  const save = async (): Promise<void> => {
    const isUntested = current === null && connectionKey(draft) !== connectionKey(initial);
    const result = isUntested ? await runTest(draft) : current;
    if (isUntested && result !== null && needsAttention(result)) return;
    const saved = await saving.mutateAsync(requestOf(draft));
    input.forget();
    await onSaved(
      saved,
      isUntested && result !== null ? result.otherMembers.length + result.missingMembers : 0,
    );
  };
  const change = (changes: Partial<Draft>): void => {
    setDraft((before) => ({ ...before, ...changes }));
    setFailure(
      (before) => before && { ...before, fields: withoutFields(before.fields, Object.keys(changes)) },
    );
  };
  const fields: FieldsState = {
    draft,
    errors: failure?.fields ?? {},
    storedSecrets,
    isNew: cluster === null,
    change,
  };
  return {
    fields,
    input,
    busy,
    rejections,
    /** An error that belongs to no field. */
    error: failure?.error ?? null,
    result: tested?.result ?? null,
    isTesting: connectionTest.isPending,
    isResultCurrent: current !== null,
    save: () => void attempt('save', draft, save),
    test: (changes: Partial<Draft> = {}): void => {
      const values = { ...draft, ...changes };
      change(changes);
      void attempt('test', values, () => runTest(values));
    },
  };
}
