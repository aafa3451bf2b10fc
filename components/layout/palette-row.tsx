'use client';

import { ArrowRightLeft, Boxes, FolderTree, History, Search, Server, Star, Users } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { VisibleText } from '@/components/ui/visible-text';
import { KeyHint } from '@/components/ui/values';
import { shortKeyOf } from '@/lib/api/applications/dubbo-keys';
import { parentPath } from '@/lib/protocol/path';
import { destinations } from './palette-destinations';
import { paletteLabelOf, type PaletteEntry } from './palette-entries';
import { isKnownEntry } from './palette-znodes';

interface EntryRowProps {
  readonly id: string;
  readonly entry: PaletteEntry;
  readonly current: boolean;
  readonly onHover: () => void;
  readonly onChoose: () => void;
}

export function EntryRow({ id, entry, current, onHover, onChoose }: EntryRowProps) {
  const action = entry.kind === 'action' ? entry.action : null;
  const isName =
    ['action', 'page', 'cluster', 'client'].includes(entry.kind) ||
    (entry.kind === 'bookmark' && entry.name !== '');
  const disabled = action?.disabled === true;
  return (
    <li
      id={id}
      role="option"
      aria-selected={current}
      aria-disabled={disabled || undefined}
      onPointerMove={onHover}
      onClick={onChoose}
      className={cx(
        'flex h-8 shrink-0 cursor-pointer items-center gap-2 rounded-base px-2',
        current && 'bg-selected',
        disabled && '!cursor-not-allowed',
      )}
    >
      <span className="flex w-4 shrink-0 justify-center text-ink-3">
        <EntryIcon entry={entry} />
      </span>
      <span
        className={cx(
          'shrink-0 truncate',
          !isName && '!shrink font-mono text-xs',
          disabled ? 'text-ink-3' : action?.danger === true && 'text-danger-text',
        )}
      >
        {entry.kind === 'request' ? (
          <VisibleText text={entry.request.name.includes('.') ? shortKeyOf(entry.request) : entry.name} />
        ) : isKnownEntry(entry) ? (
          <ReadablePath path={entry.name} truncate />
        ) : !isName && 'path' in entry ? (
          <ReadablePath path={entry.path} truncate />
        ) : (
          paletteLabelOf(entry)
        )}
      </span>
      <span
        className={cx(
          'ml-auto flex min-w-0 items-center gap-2 text-xs text-ink-3',
          (isKnownEntry(entry) || entry.kind === 'recent') && 'max-w-[45%] shrink-0',
        )}
      >
        <span className="truncate">
          <EntryNote entry={entry} />
        </span>
        {current && !disabled && <KeyHint keys={['↵']} />}
      </span>
    </li>
  );
}

function EntryNote({ entry }: { readonly entry: PaletteEntry }) {
  const t = useTranslations('frame.palette');
  const readable = useReadablePath();
  if (entry.kind === 'action') return entry.action.hint ?? readable(entry.subject);
  if (entry.kind === 'bookmark' && entry.name !== '') return readable(entry.path);
  if (entry.kind === 'znode') return <ReadablePath path={parentPath(entry.path)} truncate />;
  if (entry.kind === 'path') return null;
  return 'root' in entry ? t(entry.kind, { root: readable(entry.root) }) : t(entry.kind);
}

function EntryIcon({ entry }: { readonly entry: PaletteEntry }) {
  if (entry.kind === 'bookmark') return <Star aria-hidden size={14} />;
  if (entry.kind === 'find' || entry.kind === 'search') return <Search aria-hidden size={14} />;
  if (entry.kind === 'recent') return <History aria-hidden size={14} />;
  if (entry.kind === 'action') return <entry.action.icon aria-hidden size={14} />;
  if (entry.kind === 'path' || entry.kind === 'znode') return <FolderTree aria-hidden size={14} />;
  if (isKnownEntry(entry)) return <Boxes aria-hidden size={14} />;
  if (entry.kind === 'session' || entry.kind === 'client') return <Users aria-hidden size={14} />;
  if (entry.kind === 'cluster') return <ArrowRightLeft aria-hidden size={14} />;
  if (entry.kind !== 'page') return <Server aria-hidden size={14} />;
  const Icon = destinations.find(({ name }) => name === entry.page)!.icon;
  return <Icon aria-hidden size={14} />;
}
