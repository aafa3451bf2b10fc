'use client';

import { Undo2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { VisibleText } from '@/components/ui/visible-text';
import type { ChangeRow } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import { useNewestChanges } from '@/lib/queries/changes';
import { pagePaths } from '@/lib/queries/paths';
import { useClock } from './use-clock';

const shownMax = 6;

export interface SameClientProps {
  readonly cluster: string;
  readonly change: ChangeRow;
  readonly onOpen: (id: number) => void;
  /** Opens a plan. Null if changes are not allowed. */
  readonly plan: ((request: JobRequest) => void) | null;
}

/** Lists other changes from the same session, and offers to undo them all. */
export function SameClient({ cluster, change, onOpen, plan }: SameClientProps) {
  const t = useTranslations('journal.recorded');
  const kinds = useTranslations('journal.kinds');
  const clock = useClock();
  const session = change.recorded ? (change.session ?? null) : null;
  const { data } = useNewestChanges(
    cluster,
    session === null ? null : { by: 'others', session },
    // The result may include this change.
    shownMax + 1,
  );
  if (session === null || data === undefined) return null;
  const others = data.changes.filter(({ id }) => id !== change.id);
  const shown = others.slice(0, shownMax);
  const isMore = data.more || others.length > shown.length;
  return (
    <section>
      <h3 className="mb-1 text-xs font-medium text-ink-2">{t('alsoTitle')}</h3>
      {shown.length === 0 ? (
        <p className="text-ink-2">{t('alsoNothing')}</p>
      ) : (
        <>
          <ul className="divide-y divide-line overflow-hidden rounded-base border border-line">
            {shown.map((row) => (
              <li key={row.id}>
                <button
                  type="button"
                  onClick={() => onOpen(row.id)}
                  className="flex min-h-7 w-full items-center gap-3 px-2 text-left hover:bg-hover"
                >
                  <span className="tnum shrink-0 text-xs text-ink-2">{clock(row.at)}</span>
                  <span className="w-20 shrink-0">{kinds(row.kind)}</span>
                  <span className="min-w-0 truncate font-mono text-xs">
                    <VisibleText text={row.path} />
                  </span>
                </button>
              </li>
            ))}
          </ul>
          <div className="mt-2 flex flex-wrap gap-2">
            <Link href={pagePaths.changes(cluster, undefined, { session })} className={buttonClass()}>
              {t(isMore ? 'alsoMore' : 'alsoAll')}
            </Link>
            {plan !== null && (
              <Button icon={Undo2} onClick={() => plan({ kind: 'undoChanges', path: '/', session })}>
                {t('undoSession')}
              </Button>
            )}
          </div>
        </>
      )}
    </section>
  );
}
