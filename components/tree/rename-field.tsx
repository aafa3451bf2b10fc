'use client';

import { useId, useLayoutEffect, useRef, useState, type FormEvent, type KeyboardEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Input } from '@/components/ui/input';
import { nodeName, pathError } from '@/lib/protocol/path';

export interface RenameFieldProps {
  readonly path: string;
  /** The names that are known to be taken. */
  readonly siblings?: readonly string[];
  /** The form's id, for a button outside it. */
  readonly id?: string;
  /** Gets null if the name stays. */
  readonly onDone: (name: string | null) => void;
  /** Called when the field loses the focus with its name unchanged. A typed name stays until Enter or Escape. */
  readonly onLeave?: () => void;
}

function problemOf(name: string, siblings: readonly string[]) {
  if (name === '') return 'empty';
  if (name.includes('/')) return 'slash';
  if (pathError(`/${name}`) !== null) return 'invalid';
  return siblings.includes(name) ? 'taken' : null;
}

/** Asks for a znode's new name. It starts with the stored name selected. */
export function RenameField({ path, siblings = [], id, onDone, onLeave }: RenameFieldProps) {
  const t = useTranslations('tree.rename');
  const errorId = useId();
  const [name, setName] = useState(nodeName(path));
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.select();
  }, []);
  const isChanged = name !== nodeName(path);
  const problem = isChanged ? problemOf(name, siblings) : null;
  const note = problem ?? (isChanged && name !== name.trim() ? 'spaces' : null);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (problem === null) onDone(isChanged ? name : null);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') onDone(null);
  };
  return (
    <form id={id} onSubmit={submit}>
      <Input
        ref={input}
        mono
        aria-label={t('name')}
        aria-invalid={problem !== null || undefined}
        aria-describedby={note === null ? undefined : errorId}
        className="!-outline-offset-1"
        autoCapitalize="none"
        enterKeyHint="done"
        value={name}
        onChange={(event) => setName(event.target.value)}
        onKeyDown={onKeyDown}
        onBlur={isChanged ? undefined : onLeave}
      />
      {note !== null && (
        <p
          id={errorId}
          role="alert"
          className={`mt-1 rounded-base px-2 py-1 text-xs ${problem === null ? 'bg-warn-soft text-warn-text' : 'bg-danger-soft text-danger-text'}`}
        >
          {t(note)}
        </p>
      )}
    </form>
  );
}
