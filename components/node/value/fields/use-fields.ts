'use client';

import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import {
  entryFormat,
  formatFor,
  readDocument,
  type Field,
  type FieldNode,
  type Format,
  type Unreadable,
} from '@/lib/data/editing/fields/document';
import {
  addTo,
  eachTwin,
  editTree,
  formOf,
  refusedField,
  setKey,
  setType,
  setValue,
  withDocument,
  type FieldForm,
} from '@/lib/data/editing/fields/form';
import { matchesOf, rowsOf, type Row } from '@/lib/data/editing/fields/rows';
import type { ScalarType } from '@/lib/data/editing/fields/scalar-type';
import { makeCollection, removeField } from '@/lib/data/editing/fields/tree-edits';
import type { KeyValueFormat } from '@/lib/data/formats/detect';

export interface FieldsState {
  readonly form: FieldForm;
  readonly rows: readonly Row[];
  readonly collapsed: ReadonlySet<Field>;
  readonly filter: string;
  /** Found when the filter changes, so that a row does not disappear while it is edited. */
  readonly matches: ReturnType<typeof matchesOf> | null;
  /** A request to move the focus. Without a field, it goes to the list. */
  readonly focus?: { readonly field?: Field; readonly isValue?: boolean };
  readonly notice?: 'inexact' | { readonly removed: string; readonly before: FieldsState };
  /** The format that the user has named, for a text that could be properties or `.env`. */
  readonly chosen?: KeyValueFormat;
  /** The user tried to save, add or remove a field while some input is invalid or still needs a format. */
  readonly isAsked?: boolean;
}

const filtered = (state: FieldsState, filter: string): FieldsState => ({
  ...state,
  filter,
  collapsed: new Set(),
  matches: filter.trim() === '' ? null : matchesOf(state.rows, state.form.inputs, filter),
});

interface Source {
  readonly path: string;
  readonly text: string;
}

const stateOf = (form: FieldForm, filter: string, chosen: KeyValueFormat | undefined): FieldsState =>
  filtered(
    { form, rows: rowsOf(form.document), collapsed: new Set(), filter, matches: null, chosen },
    filter,
  );

function opened(format: Format, { path, text }: Source, before?: FieldsState): FieldsState | Unreadable {
  const document = readDocument(formatFor(format, text, path, before?.chosen), text);
  return 'reason' in document ? document : stateOf(formOf(document), before?.filter ?? '', before?.chosen);
}

function showingRefused(state: FieldsState): FieldsState {
  const field = refusedField(state.form);
  const isValue = field !== undefined && state.form.inputs.get(field)?.keyProblem === undefined;
  return { ...filtered(state, ''), focus: { field, isValue }, isAsked: true };
}

/** Moves the view to the fields of a changed tree. New fields are shown whatever the filter is. */
function restructured(state: FieldsState, form: FieldForm, changed: Field): FieldsState {
  const { filter, matches, chosen } = state;
  const rows = rowsOf(form.document);
  const collapsed = new Set<Field>();
  const fields = new Set(matches && rows.map(({ field }) => field));
  let focused: Field | undefined;
  eachTwin(state.form.document.root, form.document.root, changed, (old, now) => {
    if (old !== changed && state.collapsed.has(old)) collapsed.add(now);
    if (matches?.fields.has(old) === false) fields.delete(now);
    const index = old.children.indexOf(changed);
    if (index >= 0) focused = now.children[index] ?? now.children.at(-1) ?? now;
  });
  return {
    form,
    rows,
    collapsed,
    filter,
    chosen,
    focus: { field: focused },
    matches: matches && { fields, count: matchesOf(rows, form.inputs, filter).count },
  };
}

function actionsOf(update: (change: (state: FieldsState) => FieldsState) => void) {
  const edit = (change: (form: FieldForm) => FieldForm): void =>
    update((state) => ({ ...state, form: change(state.form), notice: undefined, isAsked: false }));
  // Adding or removing a field would commit a value's provisional spelling, so the user must choose its format first.
  const restructure = (change: (state: FieldsState) => FieldsState): void =>
    update((state) =>
      [...state.form.inputs.values()].some((one) => one.needsFormat) ? showingRefused(state) : change(state),
    );
  const refused = (state: FieldsState): FieldsState => ({ ...state, notice: 'inexact' });
  return {
    setKey: (row: Row, key: string) => edit((form) => setKey(form, row, key)),
    setValue: (row: Row, value: string) => edit((form) => setValue(form, row, value)),
    setType(row: Row, type: ScalarType | 'map' | 'list') {
      if (type !== 'map' && type !== 'list') return edit((form) => setType(form, row, type));
      update((state) => {
        const form = editTree(state.form, row, (document, node) => makeCollection(document, node, type));
        return form === null ? refused(state) : restructured(state, form, row.field);
      });
    },
    add: (parent: FieldNode) =>
      restructure((state) => {
        const result = addTo(state.form, parent);
        return result === null
          ? refused(state)
          : { ...restructured(state, result.form, parent.field), focus: { field: result.added } };
      }),
    remove: (row: Row, name: string) =>
      restructure((state) => {
        const form = editTree(state.form, row, removeField);
        const before = { ...state, notice: undefined, focus: { field: row.field } };
        return form === null
          ? refused(state)
          : { ...restructured(state, form, row.field), notice: { removed: name, before } };
      }),
    undo: () => update((state) => (typeof state.notice === 'object' ? state.notice.before : state)),
    toggle: ({ field }: Row) =>
      update((state) => {
        const collapsed = new Set(state.collapsed);
        if (!collapsed.delete(field)) collapsed.add(field);
        return { ...state, collapsed };
      }),
    setFilter: (filter: string) => update((state) => filtered(state, filter)),
    focusValue: ({ field }: Row) => update((state) => ({ ...state, focus: { field, isValue: true } })),
    showRefused: () => update(showingRefused),
    chooseFormat: (chosen: KeyValueFormat) =>
      update((state) => {
        const document = readDocument(entryFormat(chosen), state.form.document.text);
        return 'reason' in document
          ? refused(state)
          : stateOf(withDocument(state.form, document), state.filter, chosen);
      }),
  };
}

export type FieldActions = ReturnType<typeof actionsOf>;

/**
 * Holds the Fields view's state. It parses `text` again only after a change from outside the form. The actions are stable,
 * so typing renders only one row.
 */
export function useFields(format: Format, source: Source, onChange: (text: string) => void) {
  const { text } = source;
  const [state, setState] = useState(() => opened(format, source));
  const [seen, setSeen] = useState(text);
  if (seen !== text) {
    setSeen(text);
    if ('reason' in state) setState(opened(format, source));
    else if (state.form.text !== text) setState(opened(format, source, state));
  }
  const latest = useRef({ state, onChange });
  useLayoutEffect(() => {
    latest.current = { state, onChange };
  });
  const actions = useMemo(
    () =>
      // oxlint-disable-next-line react/refs -- only events call the actions
      actionsOf((change) => {
        const before = latest.current.state;
        if ('reason' in before) return;
        const after = change(before);
        latest.current.state = after;
        setState(after);
        if (after.form.text !== before.form.text) latest.current.onChange(after.form.text);
      }),
    [],
  );
  return { state, actions };
}
