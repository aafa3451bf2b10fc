'use client';

import { useTranslations } from 'use-intl';
import { Note, type NoteProps } from '@/components/review/note';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { Detail } from '@/components/ui/detail';
import { useDisplay } from '@/components/ui/display';
import { MissingParts } from '@/components/ui/missing-parts';
import { useNow } from '@/components/ui/now';
import { useReadablePath } from '@/components/ui/readable-path';
import { jobKindOf } from '@/lib/api/job-kinds';
import type { PlanSkipReason } from '@/lib/api/job-reasons';
import { deletesOneEphemeral, undoCoverage } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import { encodingName } from '@/lib/base/encodings';
import { formatBytes, formatNumber, formatTime } from '@/lib/base/format';
import { pagePaths } from '@/lib/queries/paths';
import { isAhead, mayRun } from './job-subject';

/** The notes that only a job can have. Each appears only if it applies. */

type Entry = (NoteProps & { readonly isDetail?: boolean }) | false | undefined;
type Texts = ReturnType<typeof useTranslations<'jobs'>>;

/** Skipping more sequence numbers takes noticeable time, so the review says it without Details. */
const quietNumbersMax = 5_000;

const counter =
  (t: Texts) =>
  (key: Parameters<Texts>[0], count = 0, paths?: NoteProps['paths'], more?: Partial<Entry & object>): Entry =>
    count > 0 && { text: t(key as 'left', { count }), paths, ...more };

export function JobNotes({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const { locale } = useDisplay();
  const notes = [
    ...useOutcomeNotes(view),
    ...skipNotes(view, t),
    ...counterNotes(view, t),
    ...(mayRun(view) ? forecastNotes(view, t, locale) : []),
  ];
  return (
    <>
      <CertaintyNote certainty={view.certainty} className="rounded-base" />
      {notes.map(
        (note) =>
          note && (
            <Detail key={note.text} unless={!note.isDetail}>
              <Note {...note} />
            </Detail>
          ),
      )}
      {view.ops.create > 0 && <MissingParts missing={view.missing ?? []} />}
    </>
  );
}

function useOutcomeNotes(view: JobView): Entry[] {
  const t = useTranslations('jobs');
  const readable = useReadablePath();
  const now = useNow();
  const { zone } = useDisplay();
  const counted = counter(t);
  const { skipped, partialChild, substitutions, keptAcls, liveSources } = view;
  const { ephemerals } = jobKindOf(view.kind);
  const archived = (key: 'job' | 'undo', at?: number): Entry =>
    at !== undefined && { text: t(`archived.${key}`, { time: formatTime(at, now, zone) }) };
  const children = skipped?.listed.map(({ path, why, znode, restored: count }) => ({
    path,
    note:
      t(`cleanup.skipWhy.${why}`, { znode: readable(znode) }) +
      (count > 0 ? ` ${t('cleanup.restored', { count })}` : ''),
  }));
  const owned = view.ephemerals.map(({ path, owner }) => ({ path, note: t('owner', { owner }) }));
  return [
    archived('job', view.archivedAt),
    archived('undo', view.undoneArchivedAt),
    partialChild !== undefined &&
      view.state === 'interrupted' && {
        role: 'alert',
        tone: 'danger',
        text: t('cleanup.partial', { path: readable(partialChild) }),
      },
    skipped &&
      counted('cleanup.skipped', skipped.children, children, {
        next: skipped.children > skipped.listed.length && t('cleanup.moreSkipped'),
      }),
    view.move && counted('unreadableCopies', view.lockout.length, [], { tone: 'danger' }),
    counted(
      'unmasked',
      view.unmaskedCount,
      (view.unmasked ?? []).map((path) => ({ path })),
      { tone: 'danger' },
    ),
    counted(`ephemerals.${ephemerals}`, view.ephemeralCount, owned, {
      next: ephemerals === 'delete' && mayRun(view) && t('ephemerals.deleteNext'),
      // The review begins with a sentence that says it.
      isDetail: isAhead(view) && deletesOneEphemeral(view),
    }),
    substitutions && {
      tone: 'note',
      text: t('substitutions', { count: substitutions.count, znodes: substitutions.znodes }),
      paths: substitutions.listed.map(({ path, count }) => ({
        path,
        note: t('items.substitutions', { count }),
      })),
    },
    encodingNote('encodings', view, t),
    encodingNote('encodingsLeft', view, t),
    view.fileEncoding !== undefined && {
      tone: 'note',
      text: t('fileEncoding', { encoding: encodingName(view.fileEncoding) }),
    },
    counted('convertedToUtf8', view.convertedToUtf8, [], { tone: 'note' }),
    counted('escaped', view.escapedCount, [], { tone: 'note' }),
    counted('aclQuestion.unreadable', view.aclQuestion?.unreadable),
    counted('madePersistent', view.madePersistent),
    view.move && counted('keptAcls', keptAcls?.count, keptAcls?.listed),
    counted('live.changed', liveSources?.changed, [], { tone: 'note' }),
    counted('live.gone', liveSources?.gone, [], { tone: 'note' }),
  ];
}

const groupOf = (why: PlanSkipReason) =>
  why === 'changedAfterMove' ? 'movedBack' : why === 'between' || why === 'aclUncertain' ? 'partial' : 'left';

function encodingNote(fact: 'encodings' | 'encodingsLeft', view: JobView, t: Texts): Entry {
  const encodings = view[fact];
  if (encodings === undefined) return false;
  const paths = encodings.listed.map(({ path, encoding }) => ({ path, note: encodingName(encoding) }));
  const names = [...new Set(paths.map(({ note }) => note))].join(', ');
  return {
    tone: fact === 'encodings' ? 'note' : 'warn',
    text: t(fact, { count: encodings.count, names }),
    paths,
  };
}

function skipNotes(
  { cluster, kind, move, left, leftCount, omittedCount = leftCount }: JobView,
  t: Texts,
): Entry[] {
  const counted = counter(t);
  const linesOf = (group: ReturnType<typeof groupOf>) =>
    left
      .filter(({ why }) => groupOf(why) === group)
      .map(({ path, why, lack }) => ({
        path,
        note: lack ? t('lacks', { ...lack, encoding: encodingName(lack.encoding) }) : t(`why.${why}`),
        href: why === 'otherEncoding' ? pagePaths.tree(cluster, path) : undefined,
      }));
  const partial = linesOf('partial');
  const isMoveUndo = kind === 'restore' && move !== undefined;
  // The undo of a move skips nothing else on purpose, so this also counts those beyond the list.
  const moved = isMoveUndo ? leftCount - omittedCount : 0;
  return [
    counted(isMoveUndo ? 'notUndone' : 'left', leftCount - partial.length - moved, linesOf('left')),
    counted('partial', partial.length, partial),
    counted('movedBack', moved, linesOf('movedBack'), { tone: 'note' }),
  ];
}

function counterNotes({ counterCount, counters, counterGaps }: JobView, t: Texts): Entry[] {
  // Plans of earlier releases have only the paths.
  const gaps = counterGaps ?? counters.map((path) => ({ path, why: null, breaksOrder: true }));
  const linesOf = (breaksOrder: boolean) =>
    gaps
      .filter((gap) => gap.breaksOrder === breaksOrder)
      .map(({ path, why }) => ({ path, note: why && t(`finish.why.${why}`) }));
  const broken = linesOf(true);
  const reused = linesOf(false);
  // The list begins with the worse cases, so those beyond it are like its last one.
  const count = reused.length > 0 ? broken.length : counterCount;
  return [
    counter(t)('counters', count, broken, { next: t('countersNext') }),
    counter(t)('finish.reused', counterCount - count, reused),
  ];
}

function forecastNotes(view: JobView, t: Texts, locale: Parameters<typeof formatBytes>[1]): Entry[] {
  const counted = counter(t);
  const { kind, ops, newParents, quotas, quotasLeft, oversized, counterSteps: steps, temporaryAcls } = view;
  const { unnumbered, recentlyWritten: recent } = view;
  const coverage = undoCoverage(view);
  const excesses = quotas.map(({ path, what, used, added, limit }) => {
    const format = (value: number) => (what === 'count' ? formatNumber : formatBytes)(value, locale);
    return {
      path,
      note: t(`quotas.${what}`, { used: format(used), added: format(added), limit: format(limit) }),
    };
  });
  const detail = { tone: 'note', isDetail: true } as const;
  return [
    // The notes on ephemerals and losses cover `some` and `none`.
    coverage !== 'all' &&
      coverage !== 'some' &&
      coverage !== 'none' && { text: t(coverage === 'partial' ? 'undo.partial' : 'undo.tooLarge') },
    // A single change can also be undone from its history.
    !view.mayUndo &&
      view.isOwn &&
      kind !== 'change' &&
      coverage !== 'none' &&
      counted('undo.byOthers', view.items, [], { tone: 'note' }),
    counted('copy.parents', newParents?.length, newParents, {
      tone: 'note',
      next: t(
        kind === 'restore'
          ? 'parentsRestored'
          : kind === 'import' || kind === 'bringOver'
            ? 'parentsImplied'
            : 'copy.parentsHow',
      ),
    }),
    view.lacksAcls &&
      !(view.exposed ?? view.aclQuestion) &&
      counted('lacksAcls', ops.create, [], { tone: 'note' }),
    recent && {
      text: t('recent.written', { count: recent.count, minutes: recent.minutes }),
      paths: recent.listed,
      next: t(view.move ? 'recent.move' : 'recent.copy'),
    },
    counted('busy', view.busyCount, view.busy, { next: t('busyNext') }),
    counted('refused', view.refusedCount, view.refused),
    counted('quotas.over', quotas.length, excesses, {
      next: t(quotas.every(({ enforced }) => enforced === 'on') ? 'quotas.enforced' : 'quotas.unknown'),
    }),
    counted('quotasLeft', quotasLeft?.length, quotasLeft),
    oversized &&
      counted(
        'oversized',
        oversized.count,
        oversized.listed.map(({ path, bytes }) => ({ path, note: t('oversizedBytes', { bytes }) })),
        { next: t('oversizedNext', { limit: oversized.limit }) },
      ),
    steps &&
      counted(
        'finish.counters',
        ops.counter,
        steps.listed.map(({ path, next }) => ({ path, note: t('finish.next', { next }) })),
        {
          ...detail,
          isDetail: steps.numbers <= quietNumbersMax,
          next: t('finish.countersHow', { count: steps.numbers }),
        },
      ),
    unnumbered &&
      counted('finish.unnumbered', unnumbered.count, unnumbered.listed, {
        ...detail,
        next: t('finish.unnumberedNext', { writes: 2 * unnumbered.numbers }),
      }),
    temporaryAcls &&
      counted('finish.acls', ops.finalAcl, temporaryAcls.listed, {
        ...(!temporaryAcls.opensToAnyone && detail),
        next: `${t(temporaryAcls.opensToAnyone ? 'finish.aclsOpen' : 'finish.aclsHow')} ${t('finish.aclsNext')}`,
      }),
  ];
}
