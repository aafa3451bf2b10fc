'use client';

import { Pencil, Star } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Input } from '@/components/ui/input';
import { CopyButton } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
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

/** Shows the path as breadcrumbs. The user can also edit it as text, or paste a path to jump there. */
export function PathBar({ path, onGo, bookmark }: PathBarProps) {
  const t = useTranslations('node.path');
  const tPlaces = useTranslations('places');
  const [editing, setEditing] = useState(false);
  const pencil = useRef<HTMLButtonElement>(null);
  const stop = (): void => {
    setEditing(false);
    requestAnimationFrame(() => pencil.current?.focus());
  };
  if (editing) return <PathForm path={path} onGo={onGo} onDone={stop} />;
  return (
    <nav aria-label={t('label')} className={cx(layoutClass, 'flex min-w-0 grow items-start gap-1')}>
      <Crumbs path={path} onGo={onGo} />
      <CopyButton text={path} what={t('what')} className="my-1" />
      <IconButton
        icon={Star}
        label={bookmark.is ? tPlaces('remove') : tPlaces('add')}
        aria-pressed={bookmark.is}
        className={bookmark.is ? '[&_svg]:fill-current [&_svg]:text-warn-text' : undefined}
        onClick={bookmark.toggle}
      />
      <IconButton ref={pencil} icon={Pencil} label={t('edit')} onClick={() => setEditing(true)} />
    </nav>
  );
}

function Crumbs({ path, onGo }: CrumbsProps) {
  const t = useTranslations('node.path');
  const list = useRef<HTMLOListElement>(null);
  // If the path overflows, show its end, which names the current znode.
  useLayoutEffect(() => {
    list.current?.scrollTo({ top: list.current.scrollHeight });
  }, [path]);
  // An invalid path has no breadcrumbs and is shown as entered.
  if (pathError(path) !== null)
    return <span className="min-w-0 py-1 pr-1 font-mono text-xs break-all">{path}</span>;
  const names = pathNames(path);
  const crumb = 'min-h-6 min-w-6 rounded-base px-1 py-0.5 font-mono text-xs hover:bg-hover';
  return (
    <ol ref={list} className="-ml-2 flex max-h-19 min-w-0 flex-wrap items-center overflow-y-auto py-0.5 pl-2">
      <li className="-ml-2">
        <button
          type="button"
          aria-label={t('root')}
          aria-current={names.length === 0 ? 'page' : undefined}
          className={crumb}
          onClick={() => onGo('/')}
        >
          /
        </button>
      </li>
      {names.map((name, index) => {
        const to = `/${names.slice(0, index + 1).join('/')}`;
        const last = index === names.length - 1;
        // Phones show only the last two names, after an ellipsis.
        const far = index < names.length - 2;
        return (
          <li key={to} className={far ? 'hidden min-w-0 items-center sm:flex' : 'flex min-w-0 items-center'}>
            {index === names.length - 2 && index > 0 && (
              <span aria-hidden className="font-mono text-xs text-ink-3 sm:hidden">
                …
              </span>
            )}
            {index > 0 && (
              <span aria-hidden className="font-mono text-xs text-ink-3">
                /
              </span>
            )}
            <button
              type="button"
              aria-current={last ? 'page' : undefined}
              className={`${crumb} text-left wrap-anywhere ${last ? 'font-semibold text-ink' : 'text-ink-2'}`}
              onClick={() => onGo(to)}
            >
              <VisibleText text={name} />
            </button>
          </li>
        );
      })}
    </ol>
  );
}

function PathForm({ path, onGo, onDone }: CrumbsProps & { readonly onDone: () => void }) {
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
