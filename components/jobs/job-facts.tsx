'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { TreeOriginNote } from '@/components/ui/tree-origin';
import { jobKindOf, ruleKindOf } from '@/lib/api/job-kinds';
import { undoCoverage } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import { formatBytes, formatDuration } from '@/lib/base/format';
import { shownCountOf } from './job-subject';
import { jobOpNames } from './op-names';

/** Shorter durations are not worth showing. */
const shownSecondsMin = 20;

/** One line with the size of a plan. It counts as the button does. */
export function PlanSize({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const { locale } = useDisplay();
  const { kind, ops, items, unchanged, leastSeconds } = view;
  const { isDeletion, emptyText } = jobKindOf(kind);
  if (items === 0)
    return (
      <p className="font-medium">
        {t(emptyText ?? (view.total > 0 ? 'nothingPossible' : 'nothing'), { count: unchanged })}
      </p>
    );
  const count = kind === 'moveTree' ? ops.create - (view.newParents?.length ?? 0) : shownCountOf(view, items);
  const parts =
    isDeletion || view.copy !== null
      ? [t('size', { count, bytes: formatBytes(view.bytes, locale) })]
      : jobOpNames.flatMap((op) =>
          op === 'counter' || op === 'finalAcl' || ops[op] === 0 ? [] : t(`counts.${op}`, { count: ops[op] }),
        );
  if (unchanged > 0) parts.push(t('unchanged', { count: unchanged }));
  if ((view.omittedCount ?? 0) > 0 && view.undoes === undefined)
    parts.push(t('omitted', { count: view.omittedCount! }));
  if (leastSeconds >= shownSecondsMin)
    parts.push(t('takes', { time: formatDuration(leastSeconds * 1_000, locale) }));
  return <p className="tnum text-ink-2">{parts.join(' · ')}</p>;
}

/** The one sentence for a deletion that the user can undo completely. */
export function UndoableDeletion({ view: { items, bytes } }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const { locale } = useDisplay();
  return <p>{t('deletion.undoable', { count: items, bytes: formatBytes(bytes, locale) })}</p>;
}

function meantimeOf(view: JobView) {
  if (view.move !== undefined) return view.move.isAtomic ? 'atomic' : 'move';
  if (jobKindOf(ruleKindOf(view.kind, view)).isAtomic === true) return 'atomic';
  if (view.liveSources !== undefined) return 'copy';
  return view.cleanup === undefined ? 'znode' : 'child';
}

/** Says how a plan was made and how it will run. */
export function PlanMethod({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const { kind, restoredTo, source, zxid = null, quotaChanges } = view;
  // Next to a backup or a point in time, "read at zxid" would seem to describe what is restored.
  const isCompared = zxid !== null && (kind === 'import' || restoredTo !== undefined);
  const sentences = [
    t(`meantime.${meantimeOf(view)}`),
    view.mayUndo && undoCoverage(view) === 'all' && t('undo.all'),
    (view.hasUnknownKinds ?? (view.copy !== null && source !== 'recorder')) && t('unknownKinds'),
    quotaChanges && `${t('quotaChanges', quotaChanges)} ${t('quotaChangesUnsaved')}`,
    isCompared && t('compared', { zxid }),
  ];
  return (
    <>
      <p className="text-xs text-ink-2">{sentences.filter(Boolean).join(' ')}</p>
      {source === 'recorder' && !isCompared && <TreeOriginNote origin={{ source, zxid }} />}
    </>
  );
}
