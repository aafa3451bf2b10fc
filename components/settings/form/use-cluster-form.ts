'use client';

import { useEffect, useRef, useState } from 'react';
import type { ConnectionTestResponse, ManagedCluster } from '@/lib/api/managed-clusters';
import { useClusterSave, useConnectionTest, useManagedClusters } from '@/lib/queries/settings';
import {
  connectionOf,
  defaultLabel,
  draftOf,
  emptyDraft,
  endpointsOf,
  clusterRequestOf,
  type Draft,
} from './draft';
import { draftErrors, serverErrors, withoutFields, type FieldErrors } from './field-errors';
import { useKeptInput } from './use-kept-input';
import { useLanding } from './use-landing';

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
  readonly defaultLabel: string | undefined;
  readonly change: (changes: Partial<Draft>) => void;
}

interface FormOptions {
  readonly kind: 'connect' | 'credentials' | 'full';
  /** Null adds a cluster. */
  readonly cluster: ManagedCluster | null;
  readonly unlock?: Unlock | undefined;
  /** Whether the user must see this result before the cluster is saved. */
  readonly stopsAt: (result: ConnectionTestResponse, values: Draft) => boolean;
}

interface Failure {
  readonly fields: FieldErrors;
  readonly error: unknown;
}

interface FinishedTest {
  readonly connection: string;
  readonly result: ConnectionTestResponse;
}

type Action = 'test' | 'save' | 'testAndSave';

const connectionKey = (draft: Draft): string => JSON.stringify(connectionOf(draft));

/** The server replaces an SSH key and its passphrase together. */
function keptSecrets(stored: readonly string[], draft: Draft): readonly string[] {
  const replacesSsh = draft['ssh.key'] !== '' || draft['ssh.secret'] !== '';
  return replacesSsh ? stored.filter((path) => !path.startsWith('ssh.')) : stored;
}

/** The errors of the last attempt. Each rejection moves the focus to the first invalid field of `element`. */
function useFailure() {
  const element = useRef<HTMLFormElement>(null);
  const [failure, setFailure] = useState<Failure | null>(null);
  /** Changes with each rejected attempt, but not when the user fixes a field. */
  const [rejections, setRejections] = useState(0);
  useEffect(
    () => element.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus(),
    [rejections],
  );
  return {
    element,
    failure,
    rejections,
    reject: (fields: FieldErrors, error: unknown): void => {
      setFailure({ fields, error });
      setRejections((count) => count + 1);
    },
    clear: (): void => setFailure(null),
    clearFields: (names: readonly string[]): void =>
      setFailure((before) => before && { ...before, fields: withoutFields(before.fields, names) }),
  };
}

/** The names of the other clusters. */
function useTakenLabels(ownId: string | undefined) {
  const { data, refetch } = useManagedClusters();
  const labelsIn = (list: typeof data): string[] =>
    list?.clusters.flatMap(({ id, label }) => (id === ownId ? [] : [label])) ?? [];
  return { known: labelsIn(data), load: async () => labelsIn(data ?? (await refetch()).data) };
}

/** The state of a form that tests and saves a cluster. */
export function useClusterForm({ kind, cluster, unlock, stopsAt }: FormOptions) {
  const [initial] = useState(() => unlock?.start ?? (cluster === null ? emptyDraft : draftOf(cluster)));
  const { draft, setDraft, ...input } = useKeptInput(`${cluster?.id} ${unlock?.cluster}`, kind, initial);
  const latest = useRef(draft);
  useEffect(() => void (latest.current = draft), [draft]);
  const { element, failure, rejections, reject, clear, clearFields } = useFailure();
  const [tested, setTested] = useState<FinishedTest | null>(null);
  const [busy, setBusy] = useState<Action | null>(null);
  const connectionTest = useConnectionTest(
    unlock === undefined ? { checkOthers: 'true' } : { path: unlock.path },
  );
  const saving = useClusterSave(cluster?.id ?? null);
  const land = useLanding(cluster === null, unlock?.path);
  const labels = useTakenLabels(cluster?.id);
  const storedSecrets = keptSecrets(cluster?.storedSecrets ?? [], draft);

  const change = (changes: Partial<Draft>): void => {
    setDraft((before) => ({ ...before, ...changes }));
    clearFields(Object.keys(changes));
  };
  /** Returns whether the cluster was saved. */
  const perform = async (action: Action, values: Draft): Promise<boolean> => {
    if (action !== 'save') {
      const connection = connectionKey(values);
      const result = await connectionTest.mutateAsync({
        ...connectionOf(values),
        ...endpointsOf(values),
        id: cluster?.id,
      });
      setTested({ connection, result });
      // The user may have typed during the test.
      if (action === 'test' || stopsAt(result, values) || connectionKey(latest.current) !== connection)
        return false;
    }
    const request = clusterRequestOf(action === 'save' ? values : latest.current, await labels.load());
    const saved = await saving.mutateAsync(request);
    input.forget();
    await land(saved);
    return true;
  };
  const run = (action: Action, changes: Partial<Draft> = {}): void => {
    if (busy !== null) return;
    const values = { ...draft, ...changes };
    change(changes);
    const invalid = draftErrors(values, storedSecrets);
    if (Object.keys(invalid).length > 0) return reject(invalid, null);
    clear();
    setBusy(action);
    perform(action, values).then(
      // A saved form stays busy until the next page opens.
      (isSaved) => isSaved || setBusy(null),
      (error: unknown) => {
        const fields = serverErrors(error);
        reject(fields ?? {}, fields === null ? error : null);
        setBusy(null);
      },
    );
  };
  const fields: FieldsState = {
    draft,
    storedSecrets,
    change,
    errors: failure?.fields ?? {},
    isNew: cluster === null,
    defaultLabel: defaultLabel(draft, labels.known),
  };
  return {
    element,
    fields,
    input,
    busy,
    rejections,
    run,
    /** An error that belongs to no field. */
    error: failure?.error ?? null,
    result: tested?.result ?? null,
    isTesting: connectionTest.isPending,
    isResultCurrent: tested?.connection === connectionKey(draft),
    isConnectionChanged: connectionKey(draft) !== connectionKey(initial),
  };
}

export type ClusterFormState = ReturnType<typeof useClusterForm>;
