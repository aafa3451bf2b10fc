'use client';

import { Star } from 'lucide-react';
import { useEffect, useRef, useState, type FocusEvent, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Input } from '@/components/ui/input';
import { ReadablePath } from '@/components/ui/readable-path';
import { CopyButton } from '@/components/ui/values';
import { pathError, pathNames } from '@/lib/protocol/path';
import type { BookmarkState } from './use-bookmark';

/** In a narrow container, the path gets its own line. */
const layoutClass = '@max-lg:order-last @max-lg:w-full @max-lg:flex-none';

interface CrumbsProps {
  readonly path: string;
  readonly onGo: (path: string) => void;
}

export interface PathBarProps extends CrumbsProps {
  readonly bookmark: BookmarkState;
}

/** Shows the path as breadcrumbs. A click on the empty space edits it as text, as in a file manager. */
export function PathBar({ path, onGo, bookmark }: PathBarProps) {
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
    <nav aria-label={t('label')} className={cx(layoutClass, 'flex min-w-0 grow items-start gap-1')}>
      {pathError(path) === null ? (
        <>
          <Crumbs path={path} onGo={onGo} />
          <CopyButton text={path} what={t('what')} className="my-1" />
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
        </>
      ) : (
        <>
          <span className="min-w-0 py-1.5 pr-1 font-mono text-xs break-all">
            <ReadablePath path={path} />
          </span>
          <Button {...edit}>{t('correct')}</Button>
        </>
      )}
    </nav>
  );
}

/** A deeper path shows its last names after an ellipsis. Phones show two. */
const crumbsMax = 8;
const crumb = 'min-h-6 min-w-6 rounded-base px-1 py-0.5 text-left hover:bg-hover';

function Crumbs({ path, onGo }: CrumbsProps) {
  const t = useTranslations('node.path');
  const names = pathNames(path);
  const first = Math.max(0, names.length - crumbsMax);
  return (
    <ol className="-ml-2 flex min-w-0 flex-wrap items-center py-0.5 pl-2 font-mono text-xs">
      <li className="-ml-2">
        <button
          type="button"
          aria-label={t('root')}
          aria-current={names.length === 0 ? 'page' : undefined}
          className={cx(crumb, '!text-center')}
          onClick={() => onGo('/')}
        >
          /
        </button>
      </li>
      {names.length > 2 && (
        <li aria-hidden className={cx('text-ink-3', first === 0 && 'sm:hidden')}>
          …
        </li>
      )}
      {names.slice(first).map((name, offset) => {
        const depth = first + offset + 1;
        const isLast = depth === names.length;
        return (
          <li
            key={depth}
            className={cx('flex min-w-0 items-center', depth < names.length - 1 && 'max-sm:hidden')}
          >
            {depth > 1 && (
              <span aria-hidden className="text-ink-3">
                /
              </span>
            )}
            <button
              type="button"
              aria-current={isLast ? 'page' : undefined}
              title={name}
              className={cx(crumb, isLast ? 'font-semibold text-ink' : 'max-w-80 text-ink-2')}
              onClick={() => onGo(`/${names.slice(0, depth).join('/')}`)}
            >
              <span className={isLast ? 'line-clamp-3 wrap-anywhere' : 'block truncate'}>
                <ReadablePath path={name} />
              </span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

interface PathFormProps extends CrumbsProps {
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
    <form onSubmit={submit} className={cx(layoutClass, 'flex min-w-0 grow items-start gap-1')}>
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
          <p role="alert" className="mt-0.5 text-xs text-danger-text">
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
