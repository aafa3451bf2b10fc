'use client';

import { useQuery } from '@tanstack/react-query';
import { useDeferredValue, useEffect, useState } from 'react';
import { useDraft } from '@/components/editing/use-draft';
import type { ClusterInfo } from '@/lib/api/clusters';
import { useCodec, useEncodingAt } from '@/lib/queries/encodings';
import { createModesQuery, useMissingParents } from '@/lib/queries/znodes';
import {
  ancestorOf,
  emptyForm,
  isCreateForm,
  lackedIn,
  lookupPath,
  unknownAcl,
  type CreateForm,
} from './create-form';

export type CreateFormState = ReturnType<typeof useCreateForm>;

/** Stores the form as a draft of the parent, and looks up the new path's missing ancestors, create modes and parent ACL. */
export function useCreateForm(cluster: ClusterInfo, parent: string, name: string) {
  const draft = useDraft(cluster.id, parent, 'child', isCreateForm);
  const [isRestored, setRestored] = useState(draft.value !== null);
  const [isNaming, setNaming] = useState(false);
  const initial = { ...emptyForm, name };
  const form = draft.value ?? initial;
  const typedPath = lookupPath(parent, form);
  const path = useDeferredValue(typedPath);
  const lookup = useMissingParents(cluster.id, path);
  const missing = path === null ? [] : (lookup.data?.missing ?? []);
  const isCurrent = path === typedPath && !lookup.isPlaceholderData;
  const [ancestor, setAncestor] = useState(parent);
  const found = path === null ? parent : isCurrent && lookup.isSuccess ? ancestorOf(path, missing) : ancestor;
  if (found !== ancestor) setAncestor(found);
  // With an initial name, the parent itself may be missing, so this waits until the nearest existing ancestor is known.
  const modes = useQuery({
    ...createModesQuery(cluster.id, ancestor),
    enabled: name === '' || !lookup.isLoading,
  });
  const encoding = useEncodingAt(cluster.id)?.(typedPath ?? parent) ?? null;
  const codec = useCodec(encoding);

  // A value goes to browser storage only once the name is complete and its path is known to be unmasked. Until then it stays
  // in memory as a secret. A console without a login has no masks.
  const masked = isCurrent ? lookup.data?.masked : undefined;
  const mayBeMasked = cluster.grants !== null && (masked !== false || isNaming);
  const isSecret = ({ data, wasMasked }: CreateForm): boolean => data !== '' && (mayBeMasked || wasMasked);
  const set = (change: Partial<CreateForm>): void => {
    const changed = { ...form, ...change };
    const next = { ...changed, wasMasked: changed.data !== '' && (form.wasMasked || masked === true) };
    if (JSON.stringify(next) === JSON.stringify(initial)) draft.drop();
    else draft.keep(next, isSecret(next));
  };
  const isMisplaced = draft.memoryOnly === 'secret' ? !isSecret(form) : masked === true && form.data !== '';
  useEffect(() => {
    if (isMisplaced) set({});
  });

  return {
    form,
    set,
    missing,
    ancestor,
    modes,
    encoding,
    codec,
    lacked: codec && lackedIn(form, codec),
    parentAcl: modes.isError ? unknownAcl : modes.data?.parentAcl,
    isRestored,
    memoryOnly: draft.memoryOnly === 'full' || masked === true || form.wasMasked ? draft.memoryOnly : null,
    setNaming,
    discard: (): void => {
      draft.drop();
      setRestored(false);
    },
  };
}
