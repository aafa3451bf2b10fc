'use client';

import { Copy, FolderPlus, Lock, Repeat, Replace, Undo2, Zap } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { MissingParts } from '@/components/ui/missing-parts';
import { useNow } from '@/components/ui/now';
import { useDisplay } from '@/components/ui/display';
import { SpeedNote } from '@/components/ui/speed-note';
import { formatBytes, formatDuration, formatList, formatNumber, formatTime } from '@/lib/base/format';
import { Skeleton } from '@/components/ui/panel';
import { AclChangeFacts } from './acl-change-facts';
import { jobOpNames } from './op-names';
import { FinishFacts } from './finish-facts';
import { Limits } from './limits';
import { Skipped } from './skipped';
import { SkippedChildren } from './skipped-children';
import { Warning } from './warning';
import { ProgressBar } from '@/components/ui/progress-bar';
import { TreeOriginNote } from '@/components/ui/tree-origin';
import { jobKindOf, ruleKindOf } from '@/lib/api/job-kinds';
import { undoCoverage } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';

/** Shows the progress of planning: the znodes read so far, and the total if it is known. */
export function Planning({ read, expected, speed }: Pick<JobView, 'read' | 'expected' | 'speed'>) {
  const t = useTranslations('jobs');
  const { locale } = useDisplay();
  const counts = { read: formatNumber(read, locale), expected: formatNumber(expected ?? 0, locale) };
  return (
    <div className="flex flex-col gap-2 text-sm text-ink-2">
      <p role="status" className="tnum">
        {t(expected === null ? 'planning' : 'planningOf', counts)}
      </p>
      {expected === null ? (
        <Skeleton className="h-4 w-2/3" />
      ) : (
        <ProgressBar label={t('progress')} value={Math.min(read, expected)} max={expected} />
      )}
      <SpeedNote speed={speed} />
    </div>
  );
}

export function JobFacts({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const { locale } = useDisplay();
  const { newParents = [] } = view;
  const { ephemerals, createsText } = jobKindOf(view.kind);
  return (
    <div className="flex flex-col gap-3 text-sm">
      <Summary view={view} />
      <Archived view={view} />
      {view.lockout.length > 0 && (
        <p className="rounded-base bg-danger-soft px-3 py-2 text-danger-text">
          {view.move === undefined
            ? t('lockout', { permissions: formatList(view.lockout, locale) })
            : t('unreadableCopies')}
        </p>
      )}
      {view.aclChange !== undefined && <AclChangeFacts facts={view.aclChange} />}
      <Warning
        isNote
        icon={FolderPlus}
        count={tenseOf(view) === 'ahead' ? newParents.length : 0}
        words={t('copy.parents', { count: newParents.length })}
        next={t(view.kind === 'restore' ? 'parentsRestored' : 'copy.parentsHow')}
      >
        {newParents.map((path) => ({ path, note: null }))}
      </Warning>
      <SkippedChildren view={view} />
      <QuotaChanges view={view} />
      {tenseOf(view) === 'ahead' && <Origin view={view} />}
      <CertaintyNote certainty={view.certainty} className="rounded-base" />
      <Warning
        icon={Zap}
        count={view.ephemeralCount}
        words={t(`ephemerals.${ephemerals}`, { count: view.ephemeralCount })}
        next={ephemerals === 'delete' && tenseOf(view) === 'ahead' ? t('ephemerals.deleteNext') : undefined}
      >
        {view.ephemerals.map(({ path, owner }) => ({ path, note: t('owner', { owner }) }))}
      </Warning>
      <Skipped view={view} />
      <RuleEffects view={view} />
      <Warning icon={Undo2} count={view.lostCount} words={t('lost', { count: view.lostCount })}>
        {view.lost.map(({ path, why }) => ({ path, note: t(`lostWhy.${why}`) }))}
      </Warning>
      {view.ops.create > 0 && <MissingParts missing={view.missing ?? []} />}
      {view.lacksAcls && view.ops.create > 0 && tenseOf(view) === 'ahead' && (
        <p className="text-ink-2">{t('lacksAcls')}</p>
      )}
      {createsText !== undefined && view.ops.create > 0 && tenseOf(view) === 'ahead' && (
        <p className="text-ink-2">{t(createsText)}</p>
      )}
      <FinishFacts view={view} isAhead={tenseOf(view) === 'ahead'} />
      <Warning
        icon={Repeat}
        count={tenseOf(view) === 'ahead' ? view.busyCount : 0}
        words={t('busy', { count: view.busyCount })}
        next={t('busyNext')}
      >
        {view.busy.map((path) => ({ path, note: null }))}
      </Warning>
      <Warning
        icon={Lock}
        count={tenseOf(view) === 'ahead' ? view.refusedCount : 0}
        words={t('refused', { count: view.refusedCount })}
      >
        {view.refused.map((path) => ({ path, note: null }))}
      </Warning>
      {view.unmaskedCount !== undefined && (
        <p className="rounded-base bg-danger-soft px-3 py-2 text-danger-text">
          {t('unmasked', { count: view.unmaskedCount })}
        </p>
      )}
      {view.madePersistent > 0 && (
        <p className="rounded-base bg-warn-soft px-3 py-2 text-warn-text">
          {t('madePersistent', { count: view.madePersistent })}
        </p>
      )}
      {tenseOf(view) === 'ahead' && <Limits view={view} />}
    </div>
  );
}

/** Says that a restore of the console may have lost a part of this job, or of the job that it undoes. */
function Archived({ view: { archivedAt, undoneArchivedAt } }: { readonly view: JobView }) {
  return (
    <>
      {archivedAt !== undefined && <ArchivedNote text="job" at={archivedAt} />}
      {undoneArchivedAt !== undefined && <ArchivedNote text="undo" at={undoneArchivedAt} />}
    </>
  );
}

function ArchivedNote({ text, at }: { readonly text: 'job' | 'undo'; readonly at: number }) {
  const t = useTranslations('jobs.archived');
  const time = formatTime(at, useNow(), useDisplay().zone);
  return <p className="rounded-base bg-warn-soft px-3 py-2 text-warn-text">{t(text, { time })}</p>;
}

function Origin({ view: { kind, restoredTo, source, zxid = null } }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  if (source !== 'recorder') return null;
  // Next to a backup or a point in time, "read at zxid" would seem to describe what is restored.
  if (zxid !== null && (kind === 'import' || restoredTo !== undefined))
    return <p className="tnum text-xs text-ink-3">{t('compared', { zxid })}</p>;
  return <TreeOriginNote origin={{ source, zxid }} />;
}

function QuotaChanges({ view: { quotaChanges, state } }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  if (quotaChanges === undefined) return null;
  return (
    <p>
      {t('quotaChanges', quotaChanges)} {state === 'planned' && t('quotaChangesUnsaved')}
    </p>
  );
}

/** Shows how a replacement or the rules of a sync change the values. */
function RuleEffects({ view: { substitutions, ignoredCopied, brokenFormats } }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  return (
    <>
      {substitutions !== undefined && (
        <Warning
          icon={Replace}
          count={substitutions.count}
          words={t('substitutions', { count: substitutions.count, znodes: substitutions.znodes })}
          next={t('substitutionsNext')}
        >
          {substitutions.listed.map(({ path, count }) => ({
            path,
            note: t('items.substitutions', { count }),
          }))}
        </Warning>
      )}
      {brokenFormats !== undefined && (
        <Warning
          icon={Replace}
          count={brokenFormats.count}
          words={t('brokenFormats', { count: brokenFormats.count })}
        >
          {brokenFormats.listed.map(({ path, format }) => ({ path, note: format }))}
        </Warning>
      )}
      {ignoredCopied !== undefined && (
        <Warning
          icon={Copy}
          count={ignoredCopied.count}
          words={t('ignoredCopied', { count: ignoredCopied.count })}
        >
          {ignoredCopied.listed.map((path) => ({ path, note: null }))}
        </Warning>
      )}
    </>
  );
}

/** Selects the tense of the texts: the job is pending, running, finished or aborted. */
function tenseOf({ state, resumable }: JobView): 'ahead' | 'now' | 'over' | 'cut' {
  if (state === 'running') return 'now';
  if (state === 'done') return 'over';
  return state === 'planned' || state === 'waiting' || resumable ? 'ahead' : 'cut';
}

function Summary({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const { locale } = useDisplay();
  const { isDeletion, emptyText } = jobKindOf(view.kind);
  if (view.items === 0 && emptyText !== undefined) return <p className="font-medium">{t(emptyText)}</p>;
  if (view.items === 0 && view.total > 0) return <p className="font-medium">{t('nothingPossible')}</p>;
  if (view.items === 0) return <p className="font-medium">{t('nothing', { count: view.unchanged })}</p>;
  // The plan's figures include the skipped children.
  if (view.state === 'done' && (view.skipped?.children ?? 0) > 0)
    return <p className="tnum font-semibold">{t('counts.delete', { state: 'over', count: view.done })}</p>;
  const bytes = formatBytes(view.bytes, locale);
  return (
    <p>
      <strong className="tnum font-semibold">
        {isDeletion
          ? t('summaryDelete', { state: tenseOf(view), count: view.items, bytes })
          : t(tenseOf(view) === 'cut' ? 'summaryPlanned' : 'summary', {
              counts: jobOpNames
                .filter((op) => (view.ops[op] ?? 0) > 0)
                .map((op) => t(`counts.${op}`, { state: tenseOf(view), count: view.ops[op] ?? 0 }))
                .join(' · '),
            })}
      </strong>{' '}
      {view.unchanged > 0 && <>{t('unchanged', { count: view.unchanged })} </>}
      {tenseOf(view) === 'ahead' && <Forecast view={view} />}
    </p>
  );
}

function meantimeOf(view: JobView) {
  if (view.move !== undefined) return view.move.isAtomic ? 'atomicMove' : 'move';
  if (jobKindOf(ruleKindOf(view.kind, view)).isAtomic === true) return 'atomic';
  return view.cleanup === undefined ? 'znode' : 'child';
}

/** Shorter durations are not worth showing. */
const shownSecondsMin = 20;

/** Shows how long a job will take, and whether it can be undone. */
function Forecast({ view }: { readonly view: JobView }) {
  const { leastSeconds } = view;
  const coverage = undoCoverage(view);
  // A single change can also be undone from its history.
  const needsOthers =
    !view.mayUndo && view.kind !== 'change' && ['all', 'some', 'partial'].includes(coverage);
  // The dialog of a move has a note of its own.
  const mayLoseKinds =
    view.hasUnknownKinds === true &&
    view.move === undefined &&
    view.ops.delete > 1 &&
    ['all', 'some'].includes(coverage);
  const t = useTranslations('jobs');
  const { locale } = useDisplay();
  return (
    <>
      {leastSeconds >= shownSecondsMin && (
        <>{t('takes', { time: formatDuration(leastSeconds * 1_000, locale) })} </>
      )}
      {t(`meantime.${meantimeOf(view)}`)} {t(`undo.${needsOthers ? 'byOthers' : coverage}`)}
      {mayLoseKinds && <span className="mt-1 block text-xs text-ink-3">{t('unknownKinds')}</span>}
    </>
  );
}
