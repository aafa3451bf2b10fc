'use client';

import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Star } from 'lucide-react';
import { useEffect, useMemo, useRef, useState, type FocusEvent, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Input } from '@/components/ui/input';
import { ReadablePath } from '@/components/ui/readable-path';
import { namesAround, SiblingName } from '@/components/ui/sibling-name';
import { CopyButton } from '@/components/ui/values';
import { nodeName, parentPath, pathError, pathNames } from '@/lib/protocol/path';
import { childrenQuery } from '@/lib/queries/children';
import type { BookmarkState } from './use-bookmark';

/** The second row of the header's grid. In a narrow header, it also runs below the buttons. */
const nameRow = 'col-span-full row-start-2 flex min-w-0 gap-1 @xl:col-[2]';

export interface PathBarProps {
  readonly cluster: string;
  readonly path: string;
  readonly onGo: (path: string) => void;
  readonly bookmark: BookmarkState;
}

/** Shows the name below its ancestors. A click on the empty space edits it as text, as in a file manager. */
export function PathBar({ cluster, path, onGo, bookmark }: PathBarProps) {
  const t = useTranslations('node.path');
  const tPlaces = useTranslations('places');
  const [editing, setEditing] = useState(false);
  const editButton = useRef<HTMLButtonElement>(null);
  const stop = (): void => {
    setEditing(false);
    requestAnimationFrame(() => editButton.current?.focus());
  };
  if (editing) return <PathForm path={path} onGo={onGo} onDone={stop} onLeave={() => setEditing(false)} />;
  const edit = { ref: editButton, onClick: () => setEditing(true) };
  return (
    <nav
      aria-label={t('label')}
      className="col-span-full row-span-full grid grid-cols-subgrid grid-rows-subgrid"
    >
      {pathError(path) === null ? (
        <>
          <Ancestors cluster={cluster} path={path} onGo={onGo} />
          <div className={cx(nameRow, 'items-center')}>
            <div aria-current="page" className="min-w-0 font-semibold @xl:*:!text-md">
              <Name cluster={cluster} path={path} />
            </div>
            <CopyButton text={path} what={t('what')} />
            <IconButton
              icon={Star}
              label={bookmark.is ? tPlaces('remove') : tPlaces('add')}
              aria-pressed={bookmark.is}
              className={bookmark.is ? '[&_svg]:fill-current [&_svg]:text-warn-text' : undefined}
              onClick={bookmark.toggle}
            />
            <button
              type="button"
              aria-label={t('edit')}
              title={t('edit')}
              className="h-7 min-w-6 grow cursor-text rounded-base hover:bg-hover"
              {...edit}
            />
          </div>
        </>
      ) : (
        <div className={cx(nameRow, 'items-center')}>
          <ReadablePath path={path} truncate />
          <Button {...edit}>{t('correct')}</Button>
        </div>
      )}
    </nav>
  );
}

/** Shortens a long name so that it still differs from its siblings, if the tree has already loaded them. */
function Name({ cluster, path }: Pick<PathBarProps, 'cluster' | 'path'>) {
  const name = nodeName(path) || '/';
  const siblings = childrenQuery(useQueryClient(), cluster, path === '/' ? path : parentPath(path));
  const names = useQuery({ ...siblings, enabled: false }).data?.names;
  const around = useMemo(() => namesAround(names ?? [], names?.indexOf(name) ?? -1), [names, name]);
  return <SiblingName name={name} around={around} isAlone />;
}

/** A deeper path shows its last ancestors after an ellipsis. A narrow header shows two. */
const ancestorsMax = 6;
const crumb = 'h-6 min-w-6 rounded-base px-1 hover:bg-hover';

function Ancestors({ cluster, path, onGo }: Omit<PathBarProps, 'bookmark'>) {
  const t = useTranslations('node.path');
  const names = pathNames(path).slice(0, -1);
  const first = Math.max(0, names.length - ancestorsMax);
  if (path === '/') return null;
  return (
    // Unlike a flex row, a grid shortens the longest names first.
    <ol className="col-start-2 -ml-2 grid auto-cols-[minmax(0,max-content)] grid-flow-col items-center font-mono text-xs text-ink-2">
      <li>
        <button type="button" aria-label={t('root')} className={crumb} onClick={() => onGo('/')}>
          /
        </button>
      </li>
      {names.length > 2 && (
        <li aria-hidden className={cx(first === 0 && '@xl:hidden')}>
          …
        </li>
      )}
      {names.slice(first).map((_name, offset) => {
        const depth = first + offset + 1;
        const ancestor = `/${names.slice(0, depth).join('/')}`;
        return (
          <li key={depth} className={cx('flex items-center', depth < names.length - 1 && '@max-xl:hidden')}>
            {depth > 1 && <span aria-hidden>/</span>}
            <button type="button" className={crumb} onClick={() => onGo(ancestor)}>
              <Name cluster={cluster} path={ancestor} />
            </button>
          </li>
        );
      })}
    </ol>
  );
}

interface PathFormProps extends Pick<PathBarProps, 'path' | 'onGo'> {
  readonly onDone: () => void;
  /** The focus has moved elsewhere, and nothing was typed. */
  readonly onLeave: () => void;
}

function PathForm({ path, onGo, onDone, onLeave }: PathFormProps) {
  const t = useTranslations('node.path');
  const errors = useTranslations('errors.BAD_PATH');
  const [text, setText] = useState(path);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.select(), []);
  const target = normalised(text);
  const fault = pathError(target);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (fault !== null) return;
    onGo(target);
    onDone();
  };
  const leave = ({ currentTarget, relatedTarget }: FocusEvent<HTMLInputElement>): void => {
    // The user may only be fetching a path from another window.
    if (text === path && document.hasFocus() && !currentTarget.form?.contains(relatedTarget)) onLeave();
  };
  return (
    <form onSubmit={submit} className={cx(nameRow, 'z-10 items-start')}>
      <div className="min-w-0 grow">
        <Input
          ref={input}
          mono
          aria-label={t('edit')}
          aria-invalid={fault !== null || undefined}
          value={text}
          onChange={(event) => setText(event.target.value)}
          onBlur={leave}
          onKeyDown={(event) => event.key === 'Escape' && onDone()}
        />
        {fault !== null && (
          <p role="alert" className="mt-0.5 rounded-base bg-danger-soft px-2 py-1 text-xs text-danger-text">
            {errors('next')}
          </p>
        )}
      </div>
      <Button type="submit" tone="primary" disabled={fault !== null}>
        {t('go')}
      </Button>
    </form>
  );
}

/** Removes leading spaces and trailing slashes. Trailing spaces stay, because a name may end in one. */
function normalised(text: string): string {
  const path = text.trimStart();
  return path.length > 1 && path.endsWith('/') ? path.replace(/\/+$/, '') || '/' : path;
}
