'use client';

import { Eye, EyeOff, LoaderCircle, Plus, X } from 'lucide-react';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Input } from '@/components/ui/input';
import { Segmented } from '@/components/ui/segmented';
import type { WatchMode, WatchTarget } from '@/lib/api/live';
import { pathError } from '@/lib/protocol/path';
import { useLiveState } from '@/lib/queries/live';
import { watchKey, type LiveState } from '@/lib/queries/live-client';

export interface WatchListProps {
  readonly targets: readonly WatchTarget[];
  readonly onChange: (targets: readonly WatchTarget[]) => void;
}

export function WatchList({ targets, onChange }: WatchListProps) {
  const t = useTranslations('live');
  const state = useLiveState();
  const [isAdding, setAdding] = useState(false);
  const add = (target: WatchTarget): void => {
    onChange([...targets.filter((other) => watchKey(other) !== watchKey(target)), target]);
    setAdding(false);
  };
  return (
    <div className="flex flex-col gap-2 border-b border-line px-3 py-1.5">
      <div className="flex flex-wrap items-center gap-1.5">
        <span className="text-xs text-ink-2">{t('watches')}</span>
        {targets.length > 0 && (
          <ul aria-label={t('watches')} className="contents">
            {targets.map((target) => (
              <WatchChip
                key={watchKey(target)}
                target={target}
                state={state}
                onRemove={() => onChange(targets.filter((other) => other !== target))}
              />
            ))}
          </ul>
        )}
        <Button tone="quiet" icon={Plus} aria-expanded={isAdding} onClick={() => setAdding(!isAdding)}>
          {t('addOne')}
        </Button>
      </div>
      {isAdding && <WatchForm onAdd={add} />}
      {state.refused > 0 && (
        <p className="text-xs text-warn-text">{t('refused', { count: String(state.refused) })}</p>
      )}
    </div>
  );
}

function WatchForm({ onAdd }: { readonly onAdd: (target: WatchTarget) => void }) {
  const t = useTranslations('live');
  const [path, setPath] = useState('');
  const [mode, setMode] = useState<WatchMode>('subtree');
  const [tried, setTried] = useState(false);
  const fault = pathError(path.trimStart());
  const add = (event: FormEvent): void => {
    event.preventDefault();
    setTried(true);
    if (fault === null) onAdd({ path: path.trimStart(), mode });
  };
  return (
    <form onSubmit={add} className="flex flex-wrap items-start gap-2">
      <div className="min-w-40 grow sm:max-w-md">
        <Input
          mono
          autoFocus
          aria-label={t('path')}
          placeholder="/"
          aria-invalid={(tried && fault !== null) || undefined}
          value={path}
          onChange={(event) => setPath(event.target.value)}
        />
        {tried && fault !== null && (
          <p role="alert" className="mt-0.5 text-xs text-danger-text">
            {t('pathFault', { fault })}
          </p>
        )}
      </div>
      <Segmented<WatchMode>
        label={t('mode')}
        value={mode}
        onChange={setMode}
        options={[
          { value: 'subtree', label: t('modes.subtree') },
          { value: 'node', label: t('modes.node') },
        ]}
      />
      <Button type="submit" tone="primary" icon={Eye}>
        {t('add')}
      </Button>
    </form>
  );
}

function WatchChip({
  target,
  state,
  onRemove,
}: {
  readonly target: WatchTarget;
  readonly state: LiveState;
  readonly onRemove: () => void;
}) {
  const t = useTranslations('live');
  const status = state.watches.get(watchKey(target));
  const Icon = status === undefined ? LoaderCircle : status.active ? Eye : EyeOff;
  const label =
    status === undefined
      ? t('pending')
      : status.active
        ? t('active')
        : t('inactive', { reason: status.reason ?? '–' });
  return (
    <li
      className={cx(
        'flex min-h-7 max-w-full items-center gap-1.5 rounded-base border pl-2 text-xs',
        status?.active === false ? 'border-warn bg-warn-soft' : 'border-line-strong bg-sunken',
      )}
    >
      <Icon
        aria-hidden
        size={13}
        className={cx('shrink-0', status?.active === true ? 'text-good-text' : 'text-warn-text')}
      />
      <span className="min-w-0 truncate font-mono" title={target.path}>
        {target.path}
        {target.mode === 'subtree' && (
          <span className="text-ink-3">{target.path === '/' ? '**' : '/**'}</span>
        )}
      </span>
      <span className={status?.active === false ? 'text-warn-text' : 'text-ink-3'}>{label}</span>
      <IconButton
        icon={X}
        label={t('remove', { path: target.path })}
        onClick={onRemove}
        className="!h-6 !w-6"
      />
    </li>
  );
}
