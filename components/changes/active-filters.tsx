'use client';

import { Filter, Undo2, X } from 'lucide-react';
import { useContext, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { PlanContext } from '@/components/ui/plan-offer';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { Switch } from '@/components/ui/switch';
import type { JobRequest } from '@/lib/api/jobs';
import { useHomePath } from '@/lib/queries/permissions';
import { exactFilterOf } from './exact-filter';
import {
  hasJournalOnlyFilter,
  isHiding,
  unfiltered,
  type ChangesParams,
  type FilterProps,
} from './use-change-items';

export interface ActiveFiltersProps extends FilterProps {
  readonly cluster: string;
  /** Whether the listed changes may be undone together. */
  readonly mayUndo: boolean;
}

/** Shows the active filters as removable chips. Offers a filter for a searched path or id, and an undo of all matches. */
export function ActiveFilters({ cluster, params, onParams, mayUndo }: ActiveFiltersProps) {
  const t = useTranslations('changes');
  const plan = useContext(PlanContext);
  const root = useHomePath(cluster) ?? '/';
  const { path, below, session, client, zxid } = params;
  const request = mayUndo && plan !== null ? undoRequestOf(params, root) : null;
  const ids = { session, client, zxid };
  const offered = exactFilterOf(params.q);
  if (offered === null && path === null && !hasJournalOnlyFilter(params) && !isHiding(params)) return null;
  return (
    <div
      role="group"
      aria-label={t('filters')}
      className="flex flex-wrap items-center gap-1.5 border-b border-line px-3 py-1.5"
    >
      {path !== null && (
        <>
          <Chip
            name={t('path')}
            onRemove={() => onParams({ path: null })}
            remove={t('dropFilter', { name: t('path') })}
          >
            <ReadablePath path={path} />
          </Chip>
          <Switch checked={below} onChange={(next) => onParams({ below: next })} className="!text-xs">
            {t('below')}
          </Switch>
        </>
      )}
      {(['session', 'client', 'zxid'] as const).map(
        (key) =>
          ids[key] !== null && (
            <Chip
              key={key}
              name={t(`of.${key}`)}
              onRemove={() => onParams({ [key]: null })}
              remove={t('dropFilter', { name: t(`of.${key}`) })}
            >
              {ids[key]}
            </Chip>
          ),
      )}
      <HiddenChips params={params} onParams={onParams} />
      {offered !== null && (
        <Button
          tone="quiet"
          icon={Filter}
          onClick={() => onParams({ [offered.key]: offered.value, q: null })}
        >
          {t(`only.${offered.key}`)}
        </Button>
      )}
      <span className="ml-auto flex gap-2">
        <Button tone="quiet" icon={X} onClick={() => onParams(unfiltered)}>
          {t('clearFilters')}
        </Button>
        {request !== null && (
          <Button icon={Undo2} onClick={() => plan?.(request)}>
            {t('undoThese')}
          </Button>
        )}
      </span>
    </div>
  );
}

function HiddenChips({ params: { hide, ephemerals }, onParams }: FilterProps) {
  const t = useTranslations('changes.hide');
  const readable = useReadablePath();
  return (
    <>
      {hide.map((path) => (
        <Chip
          key={path}
          name={t('hidden')}
          remove={t('show', { path: readable(path) })}
          onRemove={() => onParams({ hide: hide.filter((other) => other !== path) })}
        >
          <ReadablePath path={path} />
        </Chip>
      ))}
      {!ephemerals && (
        <Chip name={t('hidden')} remove={t('showEphemerals')} onRemove={() => onParams({ ephemerals: null })}>
          <span className="font-sans">{t('ephemeralZnodes')}</span>
        </Chip>
      )}
    </>
  );
}

/** Returns the request that undoes the filtered changes, or null if an undo job cannot express the filter. */
function undoRequestOf(params: ChangesParams, root: string): JobRequest | null {
  const { path, below, session, client, zxid, from, to, kinds, by, q } = params;
  if (!hasJournalOnlyFilter(params) || by === 'console' || q !== '' || (path !== null && !below)) return null;
  if (isHiding(params)) return null;
  return {
    kind: 'undoChanges',
    path: path ?? root,
    ...(session !== null && { session }),
    ...(client !== null && { client }),
    ...(zxid !== null && { zxid }),
    ...(from !== null && { from }),
    ...(to !== null && { to }),
    ...(kinds !== null && { kinds: [kinds] }),
  };
}

interface ChipProps {
  readonly name: string;
  readonly remove: string;
  readonly onRemove: () => void;
  readonly children: ReactNode;
}

function Chip({ name, remove, onRemove, children }: ChipProps) {
  return (
    <span className="flex min-h-7 max-w-full items-center gap-1.5 rounded-base border border-line-strong bg-sunken pl-2 text-xs">
      <span className="shrink-0 text-ink-2">{name}</span>
      <span className="min-w-0 truncate font-mono">{children}</span>
      <IconButton icon={X} label={remove} onClick={onRemove} className="!h-6 !w-6" />
    </span>
  );
}
