'use client';

import type { ReactNode } from 'react';
import { cx } from '@/components/ui/cx';
import { scrollInDialog } from '@/components/ui/scroll-in-dialog';
import { PathList, type PathLine } from './path-list';

export interface NoteProps {
  readonly text: string;
  readonly tone?: keyof typeof tones;
  readonly role?: 'alert';
  readonly paths?: readonly (PathLine | string)[];
  /** The consequence or the next step. */
  readonly next?: string | false;
  readonly children?: ReactNode;
}

const tones = {
  note: 'border border-line',
  warn: 'bg-warn-soft *:first:text-warn-text',
  danger: 'bg-danger-soft *:first:text-danger-text',
};

export function Note({ text, tone = 'warn', role, paths = [], next, children }: NoteProps) {
  return (
    <div
      ref={role && scrollInDialog}
      role={role}
      data-note={tone}
      className={cx('flex flex-col gap-1 rounded-base px-3 py-2 text-sm wrap-anywhere', tones[tone])}
    >
      <p>{text}</p>
      {paths.length > 0 && <PathList label={text} paths={paths} />}
      {next && <p className="text-xs text-ink-2">{next}</p>}
      {children}
    </div>
  );
}
