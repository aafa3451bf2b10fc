'use client';

import { Plus } from 'lucide-react';
import { useId, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Input } from '@/components/ui/input';
import { Select } from '@/components/ui/select';
import { pathError } from '@/lib/protocol/path';
import { useVisibility } from '@/lib/queries/permissions';
import { useWatchList } from './use-watch-list';
import { watchScopes, type WatchScope } from './watch-list';

export function AddWatch({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('watches');
  const id = useId();
  const { put } = useWatchList(cluster);
  const visibility = useVisibility(cluster);
  const [text, setText] = useState('');
  const [mode, setMode] = useState<WatchScope>('value');
  const [error, setError] = useState<'invalidPath' | 'hiddenPath' | null>(null);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // A name may end with a space, but not with a slash.
    const path = text.trimStart().replace(/(?<=.)\/$/, '');
    if (pathError(path) !== null) setError('invalidPath');
    else if (!visibility.showsName(path)) setError('hiddenPath');
    else if (put({ path, mode })) setText('');
  };
  return (
    <form onSubmit={submit} className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-2">
      <div className="max-w-xl min-w-0 grow basis-64">
        <Input
          mono
          aria-label={t('pathToWatch')}
          placeholder={t('pathExample')}
          aria-invalid={error !== null || undefined}
          aria-describedby={id}
          value={text}
          onChange={(event) => {
            setText(event.target.value);
            setError(null);
          }}
        />
      </div>
      <ModeSelect label={t('mode')} value={mode} onChange={setMode} />
      <Button type="submit" tone="primary" icon={Plus}>
        {t('add')}
      </Button>
      <p id={id} role="status" className={error === null ? 'text-xs text-ink-3' : 'text-xs text-danger-text'}>
        {error === null ? t(`help.${mode}`) : t(error)}
      </p>
    </form>
  );
}

export interface ModeSelectProps {
  readonly label: string;
  readonly value: WatchScope;
  readonly onChange: (mode: WatchScope) => void;
}

export function ModeSelect(props: ModeSelectProps) {
  const t = useTranslations('watches.modes');
  return (
    <Select {...props} className="w-42" options={watchScopes.map((value) => ({ value, label: t(value) }))} />
  );
}
