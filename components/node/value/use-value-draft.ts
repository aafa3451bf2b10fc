'use client';

import { useCallback, useEffect, useMemo, useState } from 'react';
import type { StatView } from '@/lib/api/common';
import type { NodeResponse } from '@/lib/api/znodes';
import { fromBase64 } from '@/lib/data/values/bytes';
import type { ValueForm } from '@/lib/data/values/decoded-value';
import { useValueViewPreference, type ValueViewPreference } from './view-preferences';
import { withShape, isDirty, newDraft, storedOf, isDraftError, withBytes, type Draft } from './draft';
import { openValue, type OpenValueOptions, type Shape } from './open-value';

export interface ValueDraft {
  readonly cluster: string;
  /** Null until the value is loaded, or if it was omitted. */
  readonly draft: Draft | null;
  readonly dirty: boolean;
  /** The znode's current version, if it differs from the version that the edit is based on. */
  readonly newerVersion: number | null;
  readonly setText: (text: string) => void;
  /** Returns false if the text cannot be shown in that shape. */
  readonly setShape: (shape: Shape) => boolean;
  readonly setRaw: (raw: boolean) => void;
  /** Decodes the value with a form. Null detects the form. */
  readonly setForm: (form: ValueForm | null) => void;
  readonly choice: ValueViewPreference;
  readonly choose: (change: ValueViewPreference) => void;
  readonly setBytes: (bytes: Uint8Array) => Promise<void>;
  readonly setToNull: () => void;
  readonly startFromNull: () => void;
  /** Discards the edits and shows the current value. */
  readonly discard: () => void;
  /** Keeps the text but bases it on another stored value, whose version the next save expects. */
  readonly rebase: (stored: Uint8Array | null, version: number) => Promise<void>;
  /** Makes the saved bytes the new base, so that the draft is clean. */
  readonly markSaved: (stored: Uint8Array | null, stat: StatView) => void;
}

/** Holds the draft of the current znode. It follows the znode's value until the user edits it. */
export function useValueDraft(cluster: string, node: NodeResponse | undefined): ValueDraft {
  const [draft, setDraft] = useState<Draft | null>(null);
  const [resets, setResets] = useState(0);
  const { path, data = null, dataOmitted = null } = node ?? {};
  const { version = -1, czxid = '' } = node?.stat ?? {};
  const protobuf = useProtobufHint(cluster, node);
  const [choice, choose] = useValueViewPreference(cluster, path ?? '');
  const { raw = false, form = null, shape: chosenShape = null } = choice;
  useEffect(() => {
    if (path === undefined || dataOmitted !== null) return;
    let stale = false;
    const stored = data === null ? null : fromBase64(data);
    void openValue(stored ?? new Uint8Array(0), { raw, form, path, protobuf }).then((open) => {
      if (stale) return;
      const shape = chosenShape;
      const fresh = newDraft({ path, version, czxid }, stored, open, { raw, shape });
      setDraft((prev) => (prev !== null && prev.path === path && isDirty(prev) ? prev : fresh));
    });
    return () => {
      stale = true;
    };
  }, [path, data, dataOmitted, version, czxid, raw, form, chosenShape, resets, protobuf]);

  const dirty = draft !== null && isDirty(draft);
  const setText = useCallback(
    (text: string) => setDraft((prev) => prev && { ...prev, text, toNull: false }),
    [],
  );
  /** Opens the stored value again with other preferences. This discards the edits. */
  const reopen = (change: ValueViewPreference): void => {
    setDraft((prev) => prev && { ...prev, text: prev.baseText, toNull: false, started: false });
    choose({ raw: undefined, form: undefined, shape: undefined, ...change });
  };
  return {
    cluster,
    // If the value can no longer be read, only a draft with unsaved edits is shown.
    draft: draft?.path === path && (dataOmitted === null || dirty) ? draft : null,
    dirty,
    newerVersion:
      draft !== null && dirty && path === draft.path && version !== draft.version ? version : null,
    setText,
    setShape: (shape) => {
      const next = draft === null ? null : withShape(draft, shape);
      if (next === null) return false;
      setDraft(next);
      choose({ shape: shape === next.open.shape ? undefined : shape });
      return true;
    },
    setRaw: (next) => reopen(next ? { raw: true } : {}),
    setForm: (next) => reopen(next === null ? {} : { form: next }),
    choice,
    choose,
    setBytes: async (bytes) => {
      if (draft === null) return;
      const bare = await openValue(draft.stored ?? new Uint8Array(0), { raw: true });
      setDraft((prev) => prev && withBytes(prev, bare, bytes));
    },
    setToNull: () => setDraft((prev) => prev && { ...prev, toNull: true, started: false }),
    startFromNull: () => setDraft((prev) => prev && { ...prev, toNull: false, started: true, shape: 'text' }),
    discard: () => {
      setDraft(null);
      setResets((count) => count + 1);
    },
    rebase: async (stored, to) => {
      if (draft !== null) setDraft(await rebased(draft, stored, to, { raw, form, path, protobuf }));
    },
    markSaved: (stored, stat) => {
      void openValue(stored ?? new Uint8Array(0), { raw, form, path, protobuf }).then((open) =>
        setDraft((prev) =>
          prev === null
            ? prev
            : newDraft({ path: prev.path, version: stat.version, czxid: stat.czxid }, stored, open, {
                raw,
                shape: stored === null ? null : prev.shape,
              }),
        ),
      );
    },
  };
}

/** Keeps the object's identity while its fields are unchanged. */
function useProtobufHint(cluster: string, node: NodeResponse | undefined): OpenValueOptions['protobuf'] {
  const { message = null, revision = '', fault = null } = node?.protobuf ?? {};
  return useMemo(
    () => (message === null ? null : { cluster, hint: { message, revision, fault } }),
    [cluster, message, revision, fault],
  );
}

/** Returns the edited text on top of another stored value. */
async function rebased(
  draft: Draft,
  stored: Uint8Array | null,
  version: number,
  how: OpenValueOptions,
): Promise<Draft> {
  const theirs = stored ?? new Uint8Array(0);
  const open = await openValue(theirs, how);
  if (open.pack === null || open.encode === null) {
    // Their value cannot be edited in decoded form, so continue with the bytes that the draft would store.
    const mine = await storedOf(draft);
    const bare = await openValue(theirs, { raw: true });
    if (mine !== null && !isDraftError(mine)) return withBytes({ ...draft, stored, version }, bare, mine);
  }
  const based = newDraft({ ...draft, version }, stored, open, { raw: how.raw === true, shape: draft.shape });
  // If their value is not text, convert the draft to the same byte notation.
  const { text, marked } = (based.shape === draft.shape ? null : withShape(draft, based.shape)) ?? draft;
  return { ...based, text, marked, toNull: draft.toNull, started: true };
}
