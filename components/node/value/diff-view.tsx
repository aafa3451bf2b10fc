'use client';

import { MergeView, unifiedMergeView } from '@codemirror/merge';
import { Text, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useEffect, useMemo, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { usePhone } from '@/components/ui/use-phone';
import { indentedPair } from '@/lib/data/editing/review/indented-pair';
import { longLineFolds, preciseDiff } from './editor-diff';
import { editorExtensions } from './editor-setup';
import { useEditorTexts } from './editor-texts';
import { lineEndings, type LineEndings } from './line-separator';
import type { Shape } from './open-value';

// The editor and the diff use CodeMirror, which keeps bytes exact with a fixed line separator, and takes a CSP nonce.
// We found no maintained hex editor, so that one is ours.

export interface DiffViewProps {
  readonly before: string;
  readonly after: string;
  readonly beforeLabel: string;
  readonly afterLabel: string;
  readonly shape: Shape;
  /** The side to show as plain text, if the other one does not exist. */
  readonly only: 'before' | 'after' | null;
}

const collapseUnchanged = { margin: 3, minSize: 4 };

/** The texts as they are shown. Line endings that differ throughout are named once, instead of marking every line. */
function shownTexts(before: string, after: string, shape: Shape) {
  const indented = shape === 'json' ? indentedPair(before, after) : null;
  if (indented !== null) return { ...indented, isIndented: true, endings: null };
  const old = lineEndings(before);
  const now = lineEndings(after);
  const shown = (text: string): string =>
    old === 'mixed' || now === 'mixed' ? text : text.replace(/\r\n?/g, '\n');
  const differ = old !== now && [before, after].every((text) => /[\r\n]/.test(text));
  return {
    before: shown(before),
    after: shown(after),
    isIndented: false,
    endings: differ ? { old, now } : null,
  };
}

function createDiff(
  parent: HTMLElement,
  props: DiffViewProps,
  isPhone: boolean,
  texts: Extension,
): EditorView | MergeView {
  const { before, after, shape, only } = props;
  // Lines end only at LF, so that offsets in the texts are positions in the editors.
  const side = (text: string, label: string) => ({
    doc: Text.of(text.split('\n')),
    extensions: [texts, editorExtensions({ text: '', shape, readOnly: true, wrapLines: true, label })],
  });
  const a = side(before, props.beforeLabel);
  const b = side(after, props.afterLabel);
  if (only !== null) return new EditorView({ parent, ...(only === 'before' ? a : b) });
  const changes = preciseDiff(before, after);
  const options = {
    gutter: true,
    highlightChanges: true,
    collapseUnchanged,
    diffConfig: { override: () => [...changes] },
  };
  const folds = longLineFolds(before, changes, () => [merge.a, merge.b]);
  // A single column cannot fold a part of a deleted line.
  if (isPhone && folds === null) {
    b.extensions.push(unifiedMergeView({ ...options, original: a.doc, mergeControls: false }));
    return new EditorView({ parent, ...b });
  }
  a.extensions.push(folds?.[0] ?? []);
  b.extensions.push(folds?.[1] ?? []);
  const merge: MergeView = new MergeView({ ...options, parent, a, b });
  return merge;
}

/** Wrapped lines of context can push the first change out of view. CodeMirror's own scrolling would also move the page. */
function showFirstChange(scroller: HTMLElement): void {
  const first = scroller.querySelector('.cm-changedLine, .cm-deletedChunk');
  if (first === null) return;
  const change = first.querySelector('.cm-changedText, .cm-deletedText') ?? first;
  const top = change.getBoundingClientRect().top - scroller.getBoundingClientRect().top;
  if (top > scroller.clientHeight * 0.75) scroller.scrollTop += top - scroller.clientHeight / 3;
}

/** A diff with unchanged text folded: side by side, or in one column on a phone. */
export default function DiffView(props: DiffViewProps) {
  const { beforeLabel, afterLabel, shape, only } = props;
  const t = useTranslations('editor.review');
  const host = useRef<HTMLDivElement>(null);
  const isPhone = usePhone();
  const texts = useEditorTexts();
  const { before, after, isIndented, endings } = useMemo(
    () => shownTexts(props.before, props.after, shape),
    [props.before, props.after, shape],
  );
  useEffect(() => {
    const parent = host.current!;
    const view = createDiff(parent, { before, after, beforeLabel, afterLabel, shape, only }, isPhone, texts);
    const frame = requestAnimationFrame(() => showFirstChange(parent));
    return () => {
      cancelAnimationFrame(frame);
      view.destroy();
    };
  }, [before, after, beforeLabel, afterLabel, shape, only, isPhone, texts]);
  const nameOf = (ending: LineEndings): string => (ending === 'mixed' ? t('mixed') : ending.toUpperCase());
  return (
    <div className="overflow-hidden rounded-base border border-line">
      <div
        className={cx(
          'gap-x-3 border-b border-line bg-sunken py-1 text-xs font-medium text-ink-2 *:px-2',
          only === null && !isPhone ? 'grid grid-cols-2' : 'flex flex-wrap',
        )}
      >
        {only !== 'after' && <SideLabel sign="−" label={beforeLabel} className="text-danger-text" />}
        {only !== 'before' && <SideLabel sign="+" label={afterLabel} className="text-good-text" />}
      </div>
      <div ref={host} className="max-h-[50vh] overflow-auto" />
      {isIndented && <p className="border-t border-line px-2 py-1 text-xs text-ink-3">{t('indented')}</p>}
      {endings !== null && (
        <p className="border-t border-line bg-warn-soft px-2 py-1 text-xs text-warn-text">
          {t('lineEndings', { before: nameOf(endings.old), after: nameOf(endings.now) })}
        </p>
      )}
    </div>
  );
}

function SideLabel(props: { readonly sign: string; readonly label: string; readonly className: string }) {
  return (
    <span className="flex gap-1.5">
      <span aria-hidden className={cx('font-mono', props.className)}>
        {props.sign}
      </span>
      <span>{props.label}</span>
    </span>
  );
}
