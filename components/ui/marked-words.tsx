'use client';

import { useTranslations } from 'use-intl';
import { partsOf, shownParts, type MarkedChange } from '@/lib/base/marked-change';
import { cx } from './cx';
import { VisibleText } from './visible-text';

/** The changed words within a whole value, in the colours of the editor's diff. */
export const wordMarks = { before: 'bg-danger/28 text-ink', after: 'bg-good/28 text-ink' } as const;

const chips = { before: 'bg-danger-soft text-danger-text', after: 'bg-good-soft text-good-text' } as const;
/** Without an arrow, only the colour would distinguish added words from removed ones. */
const signs = {
  before: "before:mr-1 before:content-['−']",
  after: "before:mr-1 before:content-['+']",
} as const;

const isShort = (text = ''): boolean => text.length <= 5;

/** A short value stays whole beside a long one. On a phone, it is cut if nothing else can be. */
const oneLineClass = (text: string, isAllShort: boolean): string =>
  cx('min-w-0 truncate', isShort(text) && (isAllShort ? 'shrink-0 @max-[520px]:shrink' : 'shrink-0'));

export interface MarkedWordsProps {
  readonly change: MarkedChange;
  /** The parts are items of a flex row, and are cut instead of wrapped. */
  readonly isOneLine?: boolean;
}

/** Shows old → new. Short values appear whole. Of long ones, only the changed words appear twice. */
export function MarkedWords({ change, isOneLine = false }: MarkedWordsProps) {
  const t = useTranslations('common');
  const parts = shownParts(change);
  const { lead = '', trail = '' } = parts ?? {};
  const words =
    parts === null ? change : { before: parts.removed || undefined, after: parts.added || undefined };
  const isAllShort = change.field === undefined && isShort(words.before) && isShort(words.after);
  const isAlone = parts !== null && (parts.removed === '' || parts.added === '');
  const whole = change.before ?? '';
  const side = (name: 'before' | 'after') => {
    const Tag = name === 'before' ? 'del' : 'ins';
    const text = words[name];
    if (text === undefined) return null;
    const fit = isOneLine ? oneLineClass(text, isAllShort) : 'inline-block max-w-full whitespace-pre-wrap';
    return (
      <Tag className={cx('rounded-base px-1 no-underline', chips[name], fit, isAlone && signs[name])}>
        {parts === null ? <WholeSide change={change} side={name} /> : <VisibleText text={text} />}
      </Tag>
    );
  };
  // On one line, it gets only the room that the changed words leave.
  const context = cx('text-ink-2', isOneLine ? 'max-w-max min-w-0 flex-1 truncate' : 'whitespace-pre-wrap');
  return (
    <>
      {lead !== '' && (
        // The text next to the change says the most, so it is cut at the start.
        <span className={cx(context, isOneLine && '[direction:rtl]')}>
          <bdi dir="ltr">
            <VisibleText text={whole} to={lead.length} />
          </bdi>
        </span>
      )}
      {side('before')}
      {words.before !== undefined && words.after !== undefined && (
        <span role="img" aria-label={t('to')} className="text-ink-3">
          {isOneLine ? '→' : ' → '}
        </span>
      )}
      {side('after')}
      {trail !== '' && (
        <span className={context}>
          <VisibleText text={whole} from={whole.length - trail.length} />
        </span>
      )}
    </>
  );
}

function WholeSide({ change, side }: { readonly change: MarkedChange; readonly side: 'before' | 'after' }) {
  const text = change[side]!;
  const { lead, trail } = partsOf(change);
  if (/^"*$/.test(lead + trail)) return <VisibleText text={text} />;
  const from = lead.length;
  const to = text.length - trail.length;
  return (
    <>
      <VisibleText text={text} to={from} />
      <span className={wordMarks[side]}>
        <VisibleText text={text} from={from} to={to} />
      </span>
      <VisibleText text={text} from={to} />
    </>
  );
}
