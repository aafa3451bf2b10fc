'use client';

import { useTranslations } from 'use-intl';
import type { MisreadValues } from '@/lib/api/text-writing';
import { Note } from './note';
import { PathList } from './path-list';
import { Readings } from './readings';

const examplesMax = 3;

interface MisreadNoteProps {
  readonly text: string;
  readonly values: MisreadValues;
  readonly next?: string | false;
}

/** Shows each different reading once, above the paths. */
export function MisreadNote({ text, values: { count, listed }, next }: MisreadNoteProps) {
  const t = useTranslations('review');
  const fields = new Map(listed.flatMap(({ field }) => (field ? [[JSON.stringify(field), field]] : [])));
  return (
    <Note role="alert" text={text}>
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
