'use client';

import { useEffect, useMemo, useSyncExternalStore } from 'react';
import type { KeptDraft } from '@/components/editing/use-draft';
import type { NodeResponse } from '@/lib/api/znodes';
import { runWithLoadRetry } from '@/lib/base/failed-loads';
import type { ValueForm } from '@/lib/data/values/decoded-value';
import { drafts } from '@/lib/queries/drafts';
import { withLayout, withShape, type Draft } from './draft';
import type { Shape } from './open-value';
import type { ValueRecord } from './value-record';
import { ValueSession } from './value-session';
import { useValueViewPreference, type ValueViewPreference } from './view-preferences';

export interface ValueDraft {
  readonly cluster: string;
  /** Null until the value is loaded, or if it was omitted. */
  readonly draft: Draft | null;
  readonly dirty: boolean;
  readonly setText: (text: string) => void;
  /** Replaces the text, and makes its white space the stored style. */
  readonly setStoredText: (text: string) => void;
  /** Does nothing if the text cannot be shown in that shape. */
  readonly setShape: (shape: Shape) => void;
  readonly setLayout: (isOn: boolean) => void;
  readonly setRaw: (raw: boolean) => void;
  /** Decodes the value with a form. Null detects the form. */
  readonly setForm: (form: ValueForm | null) => void;
  readonly choice: ValueViewPreference;
  readonly choose: (change: ValueViewPreference) => void;
  readonly setBytes: (bytes: Uint8Array) => Promise<void>;
  readonly setToNull: () => void;
  readonly startFromNull: () => void;
  readonly beginReplacement: () => Promise<void>;
  readonly rebase: ValueSession['rebase'];
}

export type ShownValue = ValueDraft & { readonly draft: Draft };

/** Holds the value of the current znode. If the value is masked, a draft that is based on it is hidden too. */
export function useValueDraft(
  node: NodeResponse,
  kept: KeptDraft<ValueRecord>,
  canReveal: boolean,
): ValueDraft {
  const { key, value: record, memoryOnly } = kept;
  const [choice, choose] = useValueViewPreference(key.cluster, key.path);
  const session = useMemo(() => {
    const created = new ValueSession(drafts, key);
    created.begin(node, choice);
    return created;
    // oxlint-disable-next-line react/exhaustive-deps -- `follow` takes the later states of the znode
  }, [key]);
  const draft = useSyncExternalStore(session.subscribe, session.get, () => null);
  const isHidden =
    node.dataOmitted === 'masked' &&
    record?.draft.replaces !== true &&
    (Boolean(record?.base.content) || (draft === null && canReveal));
  useEffect(
    () => runWithLoadRetry(() => session.follow(node, choice, isHidden ? null : record)),
    [session, node, choice, record, isHidden],
  );
  useEffect(() => {
    // The path was masked after the draft began, so the draft moves from browser storage to memory.
    if (node.masked && record !== null && memoryOnly !== 'secret') drafts.keep(key, record, true);
  }, [node.masked, key, record, memoryOnly]);
  const dirty = record !== null;
  return useMemo(
    () => ({
      cluster: key.cluster,
      dirty,
      beginReplacement: () => session.beginReplacement(dirty ? (drafts.read(key) as ValueRecord) : null),
      ...controlsOf(session, draft, choice, choose),
    }),
    [key, dirty, session, draft, choice, choose],
  );
}

function controlsOf(
  session: ValueSession,
  draft: Draft | null,
  choice: ValueViewPreference,
  choose: ValueDraft['choose'],
): Omit<ValueDraft, 'cluster' | 'dirty' | 'beginReplacement'> {
  const { update } = session;
  const isLaidOut = choice.asStored !== true;
  const reopen = (change: ValueViewPreference): void =>
    choose({ raw: undefined, form: undefined, shape: undefined, ...change });
  return {
    draft,
    setText: (text) => update((old) => ({ ...old, text, toNull: false })),
    setStoredText: (text) =>
      update((old) => withLayout({ ...old, text, layout: null, toNull: false }, isLaidOut)),
    setShape: (shape) => {
      const isShown = update((old) => {
        const next = withShape(old, shape);
        return next && withLayout(next, isLaidOut);
      });
      if (isShown) choose({ shape: shape === draft?.open.shape ? undefined : shape });
    },
    setLayout: (isOn) => {
      update((old) => withLayout(old, isOn));
      choose({ asStored: !isOn });
    },
    setRaw: (raw) => reopen(raw ? { raw } : {}),
    setForm: (form) => reopen(form === null ? {} : { form }),
    choice,
    choose,
    setBytes: (bytes) => session.replaceWith(bytes),
    setToNull: () => update((old) => ({ ...old, toNull: true, started: false })),
    startFromNull: () => update((old) => ({ ...old, toNull: false, started: true, shape: 'text' })),
    rebase: (current, content) => session.rebase(current, content),
  };
}
