'use client';

import { memo, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import { useSteady } from '@/components/ui/use-steady';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { syntaxFor } from '@/lib/data/formats/shape';
import { readOnlyCauseOf, type Draft } from './draft';
import { EncodingNote } from './encoding/lazy';
import { LazyFieldsView, LazyHexValue } from './lazy-editors';
import { lineSeparatorOf } from './line-separator';
import type { CaretPosition } from './reader/caret-position';
import { TextValue } from './text-value';
import type { ShownValue, ValueDraft } from './use-value-draft';
import { DraftErrorNote, ValueNotes } from './value-notes';
import { ValueToolbar } from './value-toolbar';
import { hasFields } from './view-items';

export interface ValueTabProps {
  readonly cluster: ClusterInfo;
  readonly node: NodeResponse;
  readonly value: ValueDraft;
  /** Why the value is read-only. Null if it can be changed. */
  readonly readOnly: string | null;
  /** The user asked to edit. The editor takes the focus and calls `onEditing`. */
  readonly editing: boolean | CaretPosition;
  readonly onEditing: () => void;
  /** Asks to edit, which sets `editing`. */
  readonly onEdit: () => void;
  readonly onLoadFull: () => void;
  /** Requests a masked value. Null if the user lacks the permission. */
  readonly onReveal: (() => void) | null;
  readonly loadingFull: boolean;
  readonly onSave: () => void;
}

export function ValueEditor({ node, value, readOnly, editing, ...props }: ValueTabProps) {
  const onEditing = useSteady(props.onEditing);
  const onSave = useSteady(props.onSave);
  const message = node.protobuf?.message ?? '';
  return isShown(value) && <DraftEditor {...{ message, value, readOnly, editing, onEditing, onSave }} />;
}

const isShown = (value: ValueDraft): value is ShownValue => value.draft !== null;

interface DraftEditorProps extends Pick<ValueTabProps, 'readOnly' | 'editing' | 'onEditing' | 'onSave'> {
  readonly value: ShownValue;
  /** The protobuf message that is assigned to the path. */
  readonly message: string;
}

/** Texts with the same revision share an undo history. */
const revisionOf = (cluster: string, { path, czxid, version, raw, open, layout, replaces }: Draft): string =>
  [cluster, path, czxid, version, raw, open.form, layout === null, replaces].join();

/**
 * Resets the editing state when the path changes.
 * A `key` would do that too, but would remount the toolbar, which is expensive.
 */
function useEditingAt(path: string) {
  const [begun, setBegun] = useState(false);
  const [focusing, setFocusing] = useState(false);
  const [shown, setShown] = useState(path);
  if (shown !== path) {
    setShown(path);
    setBegun(false);
    setFocusing(false);
  }
  return { begun, setBegun, focusing, setFocusing };
}

/** Memoized, so that a refetch that returns the same value does not render the editor again. */
const DraftEditor = memo(function DraftEditor(props: DraftEditorProps) {
  const { message, value, readOnly, editing, onEditing, onSave } = props;
  const t = useTranslations('node.value');
  const readable = useReadablePath();
  const { draft } = value;
  const { shape } = draft;
  const { begun, setBegun, focusing, setFocusing } = useEditingAt(draft.path);
  const editButton = useRef<HTMLButtonElement>(null);
  const unedited = draft.layout?.shown ?? draft.baseText;
  const separator = useMemo(() => lineSeparatorOf(unedited), [unedited]);
  const syntax = useMemo(() => syntaxFor(shape, unedited, draft.path), [shape, unedited, draft.path]);
  const isLocked = readOnly !== null || readOnlyCauseOf(draft) !== null;
  const showsFields = value.choice.fields === true && hasFields(shape) && editing === false;
  const begin = (): void => {
    setBegun(true);
    setFocusing(true);
  };
  const shared = {
    text: draft.text,
    readOnly: isLocked,
    label: t('editor', { path: readable(draft.path) }),
    onSave,
    onFocused: () => {
      if (value.choice.fields === true && editing !== false) value.choose({ fields: false });
      setBegun(true);
      setFocusing(false);
      onEditing();
    },
  };
  return (
    <div className="flex h-full min-h-0 flex-col">
      <ValueToolbar
        value={value}
        readOnly={readOnly}
        view={shape === 'hex' ? shape : showsFields ? 'fields' : 'text'}
        editButton={editButton}
        onBegin={begun ? null : begin}
      />
      <EncodingNote value={value} onDone={() => editButton.current?.focus()} />
      <ValueNotes draft={draft} mayEdit={readOnly === null} />
      <div key={draft.path} className="relative min-h-24 grow overflow-hidden">
        {shape === 'hex' ? (
          <LazyHexValue
            key={String(draft.raw)}
            {...shared}
            codec={draft.open.codec}
            takeFocus={editing !== false}
            onText={value.setText}
          />
        ) : showsFields ? (
          <LazyFieldsView
            path={draft.path}
            text={draft.text}
            shape={shape}
            readOnly={isLocked}
            onChange={value.setText}
            onSave={onSave}
            onShowText={() => value.choose({ fields: false })}
          />
        ) : (
          <TextValue
            key={`${separator}${String(draft.raw)}`}
            {...shared}
            revision={revisionOf(value.cluster, draft)}
            takeFocus={editing || focusing}
            begun={begun || editing !== false || draft.started || value.dirty}
            onBegin={begin}
            onLeave={() => {
              // The button has to be visible before it can take the focus.
              flushSync(() => setBegun(false));
              editButton.current?.focus();
            }}
            shape={shape}
            syntax={syntax}
            wrapLines={value.choice.noWrap !== true}
            onChange={(text) => {
              setBegun(true);
              value.setText(text);
            }}
          />
        )}
      </div>
      <DraftErrorNote value={value} message={message} />
    </div>
  );
});
