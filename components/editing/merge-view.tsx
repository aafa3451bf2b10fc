'use client';

import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import type { Choice, Conflict } from '@/lib/data/editing/edit';
import type { Merge } from './use-merge';

/** The most unresolved conflicts that are shown at once. More appear as the user resolves them. */
const openShownMax = 20;
const charactersMax = 4_000;
const contextCharacters = 40;

/** Lists the conflicts of a merge, each with a choice. Renders nothing without conflicts. */
export function MergeView({ merge }: { readonly merge: Merge<unknown> }) {
  const t = useTranslations('editing.merge');
  const { conflicts } = merge.plan;
  if (conflicts.length === 0) return null;
  const open = conflicts.filter(({ choice }) => choice === null).length;
  return (
    <div className="flex flex-col gap-2">
      <p role="status" className={cx('text-sm font-medium', open > 0 ? 'text-warn-text' : 'text-good-text')}>
        {open > 0 ? t('open', { count: open }) : t('resolved')}
      </p>
      {conflicts.slice(0, conflicts.length - open + openShownMax).map((conflict, index) => (
        <ConflictCard
          key={index}
          conflict={conflict}
          onChoose={(choice) => merge.choose(conflict.id, choice)}
        />
      ))}
    </div>
  );
}

interface ConflictCardProps {
  readonly conflict: Conflict;
  readonly onChoose: (choice: Choice) => void;
}

function ConflictCard({ conflict, onChoose }: ConflictCardProps) {
  const t = useTranslations('editing.merge');
  const { kind, place, choice } = conflict;
  const title = kind === 'field' ? place : t(`places.${kind}`, { place });
  const from = excerptStart(conflict);
  const button = (own: Choice): ReactNode => (
    <Button
      aria-pressed={choice === own}
      icon={choice === own ? Check : undefined}
      className={cx('self-start', choice === own && '!border-accent-text !bg-accent-soft !text-accent-text')}
      onClick={() => onChoose(own)}
    >
      {t(`choices.${own}`)}
    </Button>
  );
  return (
    <div
      role="group"
      aria-label={title}
      className={cx('rounded-base border p-2', choice === null ? 'border-warn' : 'border-line')}
    >
      <p className={cx('mb-1.5 text-xs font-medium wrap-anywhere', kind === 'field' && 'font-mono')}>
        {title}
      </p>
      <div className="grid gap-2 sm:grid-cols-3">
        <Side label={t('base')} text={conflict.base} from={from}>
          {conflict.allowsBoth === true && button('both')}
        </Side>
        <Side label={t('theirs')} text={conflict.theirs} from={from}>
          {button('theirs')}
        </Side>
        <Side label={t('mine')} text={conflict.mine} from={from}>
          {button('mine')}
        </Side>
      </div>
    </div>
  );
}

/** Skips a long common beginning, so that the difference is in view. */
function excerptStart({ mine, theirs }: Conflict): number {
  let same = 0;
  while (mine?.[same] !== undefined && mine[same] === theirs?.[same]) same += 1;
  return same > 4 * contextCharacters ? same - contextCharacters : 0;
}

interface SideProps {
  readonly label: string;
  readonly text: string | null;
  readonly from: number;
  readonly children: ReactNode;
}

function Side({ label, text, from, children }: SideProps) {
  const t = useTranslations('editing.merge');
  const to = from + charactersMax;
  return (
    <div className="flex min-w-0 flex-col gap-1">
      <p className="text-xs text-ink-2">{label}</p>
      {text === null || text === '' ? (
        <p className="rounded-base bg-sunken p-2 text-xs text-ink-2 italic">
          {t(text === null ? 'absent' : 'empty')}
        </p>
      ) : (
        <pre
          // Only a long text can scroll.
          tabIndex={text.length > 100 || text.includes('\n') ? 0 : undefined}
          className="max-h-40 overflow-auto rounded-base bg-sunken p-2 text-xs wrap-anywhere whitespace-pre-wrap"
        >
          {`${from > 0 ? '…' : ''}${text.slice(from, to)}${text.length > to ? '…' : ''}`}
        </pre>
      )}
      {children}
    </div>
  );
}
