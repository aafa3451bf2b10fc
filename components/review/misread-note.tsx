'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { scrollInDialog } from '@/components/ui/scroll-in-dialog';
import type { Advice } from '@/lib/api/advice';
import type { MisreadValues } from '@/lib/api/text-writing';
import { Note } from './note';
import { PathList } from './path-list';
import { Readings } from './readings';

const examplesMax = 3;

interface MisreadNoteProps {
  readonly text: string;
  readonly values: MisreadValues;
  readonly tone?: 'note' | 'warn';
  readonly next?: string | false;
}

/** Shows each different reading once, above the paths. */
function MisreadNote({ text, values: { count, listed }, tone, next }: MisreadNoteProps) {
  const t = useTranslations('review');
  const fields = new Map(listed.flatMap(({ field }) => (field ? [[JSON.stringify(field), field]] : [])));
  return (
    <Note role={tone === 'note' ? undefined : 'alert'} tone={tone} text={text}>
      {[...fields].slice(0, examplesMax).map(([key, field]) => (
        <Readings key={key} field={field} />
      ))}
      <PathList label={text} paths={listed} />
      {count > listed.length && (
        <p className="text-xs text-ink-2">{t('morePaths', { count: count - listed.length })}</p>
      )}
      {next && <p className="text-xs text-ink-2">{next}</p>}
    </Note>
  );
}

interface MisreadNotesProps extends Pick<Advice, 'misread' | 'unknownFormats'> {
  readonly isSync: boolean;
  /** The options that decide how the text is written. */
  readonly choices: ReactNode;
}

export function MisreadNotes({ misread, unknownFormats, isSync, choices }: MisreadNotesProps) {
  const t = useTranslations('readings');
  const isSpelled =
    misread?.listed.every(({ field }) => field?.isSpelled) && misread.count === misread.listed.length;
  return (
    <>
      {misread && (
        <MisreadNote
          text={t(isSpelled ? 'spelled' : 'misread', { count: misread.count })}
          tone={isSpelled ? 'note' : 'warn'}
          values={misread}
          next={isSync && t('inRules')}
        />
      )}
      {unknownFormats && (
        <MisreadNote text={t('question', { count: unknownFormats.count })} values={unknownFormats} />
      )}
      {choices && (
        <div ref={(unknownFormats ?? misread) && scrollInDialog} className="flex flex-col gap-1 empty:hidden">
          {choices}
        </div>
      )}
    </>
  );
}
