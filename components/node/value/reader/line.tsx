'use client';

import { ChevronDown, ChevronRight } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { formatAbsolute, formatBytes, formatRelative } from '@/lib/base/format';
import type { TextSpot } from '@/components/ui/found-text';
import { useNow } from '@/components/ui/now';
import type { Meaning } from '@/lib/data/values/meanings';
import { piecesOf, slicePieces, type Piece } from './marks';
import { tokenColors, type TokenRun } from './tokens';

export interface LineProps {
  /** 0-based. */
  readonly index: number;
  readonly runs: readonly TokenRun[];
  /** The match of a search. */
  readonly found: TextSpot | null;
  readonly wrapLines: boolean;
  /** The number of folded lines directly above this one. */
  readonly skipped: number;
  /** Null if the line cannot be folded. */
  readonly fold: { readonly isFolded: boolean; readonly toggle: () => void } | null;
}

export function Line({ index, runs, found, wrapLines, skipped, fold }: LineProps) {
  const pieces = useMemo(() => piecesOf(runs), [runs]);
  const show = (from: number, to: number) =>
    slicePieces(pieces, from, to).map((piece, at) => <PieceText key={at} piece={piece} />);
  return (
    <div
      className={cx('reader-line', !wrapLines && 'w-max min-w-full')}
      style={skipped === 0 ? undefined : { counterIncrement: `line ${skipped + 1}` }}
    >
      {fold !== null && <FoldButton {...fold} />}
      <div
        data-line={index}
        className={cx(
          'grow pr-0.5 pl-1.5',
          wrapLines ? 'min-w-0 wrap-anywhere whitespace-break-spaces' : 'whitespace-pre',
        )}
      >
        {show(0, found?.from ?? Infinity)}
        {found !== null && (
          <mark className="bg-warn-soft text-ink ring-1 ring-warn **:text-ink">
            {show(found.from, found.to)}
          </mark>
        )}
        {found !== null && show(found.to, Infinity)}
        {fold?.isFolded === true && <span className="text-ink-3 select-none"> …</span>}
        {runs.length === 0 && <br />}
      </div>
    </div>
  );
}

function FoldButton({ isFolded, toggle }: NonNullable<LineProps['fold']>) {
  const t = useTranslations('node.value');
  const Icon = isFolded ? ChevronRight : ChevronDown;
  return (
    <button
      type="button"
      aria-label={isFolded ? t('unfold') : t('fold')}
      aria-expanded={!isFolded}
      tabIndex={-1}
      className="reader-fold"
      onClick={(event) => {
        event.stopPropagation();
        toggle();
      }}
    >
      <Icon aria-hidden size={12} />
    </button>
  );
}

function PieceText({ piece: { text, kind, mark } }: { readonly piece: Piece }) {
  const color = kind === null ? undefined : tokenColors[kind];
  if (mark === null) return color === undefined ? text : <span className={color}>{text}</span>;
  if (mark.what === 'blank') return <Blank text={text} />;
  return <Annotated text={text} color={color} meaning={mark.what} />;
}

function Blank({ text }: { readonly text: string }) {
  const t = useTranslations('node.value');
  const codes = [...new Set(text)].map((blank) => `U+${blank.codePointAt(0)!.toString(16).padStart(4, '0')}`);
  return (
    <span className="hidden-blank" title={t('blank', { codes: codes.join(', ').toUpperCase() })}>
      {text}
    </span>
  );
}

function Annotated(props: {
  readonly text: string;
  readonly color: string | undefined;
  readonly meaning: Meaning;
}) {
  const hint = useMeaningText(props.meaning);
  return (
    <span className={cx(props.color, 'explained')} title={hint}>
      {props.text}
    </span>
  );
}

function useMeaningText(meaning: Meaning): string {
  const t = useTranslations('node.value.meaning');
  const { locale, zone } = useDisplay();
  const now = useNow();
  if (meaning.kind === 'size') return formatBytes(meaning.bytes, locale);
  if (meaning.kind === 'time')
    return `${formatAbsolute(meaning.at, locale, zone)} (${formatRelative(meaning.at, now, locale)})`;
  const scope = t(meaning.scope);
  return meaning.service === null ? scope : t('usual', { scope, service: meaning.service });
}
