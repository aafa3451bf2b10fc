'use client';

import { useTranslations } from 'use-intl';
import { actionKindOf, routeOf, useChangeAction, type ChangeAction } from '@/components/ui/change-kinds';
import { useReadablePath } from '@/components/ui/readable-path';
import { useCodeText } from '@/components/ui/use-code-text';
import type { ChangePreview, ChangeRow } from '@/lib/api/changes';
import { itemUnitOf } from '@/lib/api/job-kinds';
import { registeredName, type RegisteredName } from '@/lib/api/applications/registered-name';
import { parentPath } from '@/lib/protocol/path';
import { useClock } from './use-clock';
import { usePreviewWords, type EffectWords } from './use-preview-words';

/** A time range up to this length is shown as one time. */
const momentMs = 2_000;

export interface ChangeWords extends EffectWords {
  readonly action: ChangeAction;
  /** The path as it is stored, the parent of a registration, the name of an instance, or the route of a copy. */
  readonly subject: string;
}

const withValues: ReadonlySet<string> = new Set(['create', 'set', 'acl', 'delete', 'quota', 'reconfig']);

export const isApplied = ({ outcome, recorded }: ChangeRow): boolean =>
  outcome === 'done' || recorded?.uncertain === true;

function registrationOf(change: ChangeRow): RegisteredName | null {
  const { kind, path, recorded, undoneBy, instance } = change;
  if ((kind !== 'create' && kind !== 'delete') || !isApplied(change) || undoneBy !== null) return null;
  if (instance !== undefined) return { name: instance.address, variant: '' };
  return registeredName(path, recorded?.ephemeral === true || recorded?.sessionEnded === true);
}

/** Whether the words of a change depend on its preview. */
export function needsPreview(change: ChangeRow): boolean {
  const { kind, itemKind, items, copy, recorded } = change;
  const hasValues = itemKind !== undefined || (items === null && withValues.has(kind));
  const isExplained = copy !== null || recorded?.sessionEnded === true || registrationOf(change) !== null;
  return hasValues && isApplied(change) && !isExplained;
}

/** Returns a function that puts a change into words. `merged` counts the writes that were not recorded singly. */
export function useChangeWords(
  cluster: string,
): (change: ChangeRow, preview: ChangePreview | null, merged?: number) => ChangeWords {
  const t = useTranslations('changes.detail');
  const journal = useTranslations('journal');
  const actionOf = useChangeAction();
  const previewWords = usePreviewWords();
  const clock = useClock();
  const codeText = useCodeText();
  const effectOf = (change: ChangeRow, preview: ChangePreview | null): EffectWords => {
    const { kind, itemKind, items, copy, code, restoredTo } = change;
    if (code === 'RECREATED_DURING_WRITE' && (items ?? 1) === 1) return { sentence: journal('recreated') };
    if (copy !== null) return {};
    if (change.recorded?.unreadable === true) return { sentence: t('unreadable'), isActionImplied: true };
    if (items !== null && restoredTo !== undefined)
      return {
        sentence: t(kind === 'import' ? 'fromBackup' : 'toTime', { count: items, time: clock(restoredTo) }),
      };
    if (items !== null && change.undoneDeletion !== undefined) {
      const { znodes } = change.undoneDeletion;
      const size = t(znodes === null ? 'changes' : 'znodes', { count: znodes ?? items });
      return { sentence: t('undoneDeletion', { size }), isActionImplied: true };
    }
    if (needsPreview(change)) return previewWords(itemKind ?? kind, preview);
    if (items !== null) return { sentence: t(itemUnitOf(kind), { count: items }) };
    if (!isApplied(change)) return { sentence: codeText(code) ?? undefined };
    const registration = registrationOf(change);
    if (registration === null) return {};
    const { name, variant } = registration;
    const notes = variant === '' ? [] : [variant];
    return { instance: { name, hasJoined: kind === 'create' }, isActionImplied: true, notes };
  };
  return (change, preview, merged = change.recorded?.thinned ?? 0) => {
    const { at, kind, itemKind, path, copy, recorded, instance } = change;
    const znode = instance === undefined ? path : `${instance.application} ${instance.address}`;
    const effect = effectOf(change, preview);
    const since = recorded?.since ?? at;
    const [from, to] = [at - since > momentMs ? since : null, at].map((time) =>
      time === null ? null : clock(time),
    );
    return {
      ...effect,
      action: actionOf(actionKindOf(itemKind ?? kind, change, cluster)),
      subject: copy !== null ? routeOf(copy, cluster) : effect.instance ? parentPath(path) : znode,
      ...(merged > 0 && { merged: t('merged', { count: merged }) }),
      notes: [
        ...(effect.notes ?? []),
        ...(recorded?.sessionEnded === true ? [t('sessionEnded')] : []),
        ...(from ? [t('between', { from, to: to! })] : []),
      ],
    };
  };
}

/** Returns a function that says what a recorded gap lacks. */
export function useGapText(): (gap: ChangeRow) => string {
  const t = useTranslations('changes.gaps');
  const clock = useClock();
  const readable = useReadablePath();
  return ({ at, path, recorded }) => {
    const { thinned = 0, since, replaced, compared } = recorded ?? {};
    if (thinned > 0) return t('brief', { count: thinned, path: readable(path) });
    const values = { from: clock(since ?? at), to: clock(at), path: readable(path) };
    if (replaced) return t('replaced', values);
    if (compared && path !== '/' && at - (since ?? at) <= 2 * momentMs) return t('moment', values);
    if (!compared && values.from === values.to) return t('instant', values);
    const text = t(path === '/' ? 'recorder' : 'subtree', values);
    return compared ? `${text} · ${t('compared')}` : text;
  };
}
