'use client';

import { Undo2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { isByConsole } from '@/components/change-row/change-author';
import { madeItem } from '@/components/change-row/change-item';
import { groupChanges } from '@/components/change-row/group-changes';
import { GroupRow } from '@/components/change-row/group-row';
import { Button } from '@/components/ui/button';
import { ChangeRows } from '@/components/ui/change-row';
import { Link } from '@/components/ui/link';
import type { ChangeRow, ChangesResponse } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import { changesPageMax } from '@/lib/api/limits';
import { useNewestChanges } from '@/lib/queries/changes';
import { pagePaths } from '@/lib/queries/paths';
import { useHomePath } from '@/lib/queries/permissions';

const shownMax = 5;

const sessionOf = (change: ChangeRow | undefined): string | null =>
  change === undefined || isByConsole(change) ? null : (change.session ?? null);

/** Loads the newest changes of the session that made a change, unless that is the console's. */
export function useSessionChanges(cluster: string, change: ChangeRow | undefined) {
  const session = sessionOf(change);
  return useNewestChanges(cluster, session === null ? null : { by: 'others', session }, changesPageMax);
}

export interface SameClientProps {
  readonly cluster: string;
  readonly change: ChangeRow;
  readonly page: ChangesResponse | undefined;
  readonly onOpen: (id: number) => void;
  /** Opens a plan. Null if changes are not allowed. */
  readonly plan: ((request: JobRequest) => void) | null;
}

/** Lists the changes of the same session, and offers to undo them all. */
export function SameClient({ cluster, change, page, onOpen, plan }: SameClientProps) {
  const t = useTranslations('journal.recorded');
  const path = useHomePath(cluster) ?? '/';
  const session = sessionOf(change);
  const changes = page?.changes.filter(({ kind }) => kind !== 'gap') ?? [];
  if (session === null || changes.every(({ id }) => id === change.id)) return null;
  const loaded = { items: changes.map(madeItem), hasOlder: page?.more === true, hasAllAuthors: false };
  const isUndone = !loaded.hasOlder && changes.every(({ undoneBy }) => undoneBy !== null);
  const groups = groupChanges(loaded.items).slice(0, shownMax);
  return (
    <section>
      <header className="mb-1 flex min-h-7 flex-wrap items-center gap-x-3 gap-y-1">
        <h3 className="text-xs font-medium text-ink-2">{t('alsoTitle')}</h3>
        <Link href={pagePaths.changes(cluster, undefined, { session })} className="link mr-auto text-xs">
          {t('alsoAll')}
        </Link>
        {plan !== null && !isUndone && (
          <Button icon={Undo2} onClick={() => plan({ kind: 'undoChanges', path, session })}>
            {t('undoSession')}
          </Button>
        )}
      </header>
      <div className="overflow-hidden rounded-base border border-line">
        <ChangeRows label={t('alsoTitle')} items={groups} itemKey={({ key }) => key}>
          {(group) => (
            <GroupRow
              cluster={cluster}
              group={group}
              without="who"
              loaded={loaded}
              onOpen={() => group.items[0].kind === 'made' && onOpen(group.items[0].change.id)}
            />
          )}
        </ChangeRows>
      </div>
    </section>
  );
}
