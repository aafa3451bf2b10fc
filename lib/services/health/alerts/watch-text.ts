import 'server-only';
import { shortened } from '@/lib/api/errors';
import type { WatchedChange } from '@/lib/api/saved-watches';
import { changeText } from '@/lib/base/marked-change';
import { oneLine } from '@/lib/services/core/access/one-line';
import { authorOf } from '@/lib/services/history/watches/streamed-changes';

/** The text of a watch's message to an alert target. Like alerts, it is in English. */

export interface WatchTotals {
  readonly changes: number;
  /** The changes that no row stands for. */
  readonly unlisted: number;
  readonly hasGap: boolean;
}

const pathCharsMax = 200;
const verbs: Readonly<Record<string, string>> = {
  create: 'created',
  delete: 'deleted',
  acl: 'got a new ACL',
};
const unreadable = 'is no longer readable by the console, so its changes are not reported';
const omissions = {
  masked: 'value masked',
  noAuth: 'value hidden',
  tooLarge: 'value too large to show',
  same: 'same value',
} as const;

const counted = (count: number, word: string): string => `${count} ${word}${count === 1 ? '' : 's'}`;

function valuesOf({ kind, preview }: WatchedChange): string | null {
  if (preview === null || kind === 'acl') return null;
  const { omitted, unknown, more = 0, moreInText = 0 } = preview;
  if (omitted !== undefined) return omissions[omitted];
  if (unknown === 'both') return 'value unknown';
  const text = changeText(unknown === 'old' ? { ...preview, before: '(unknown)' } : preview);
  if (more + moreInText === 0) return text;
  return `${text} and ${counted(more + moreInText, moreInText > 0 ? 'other difference' : 'other field')}`;
}

function lineOf(change: WatchedChange): string {
  const [author, values, merged] = [authorOf(change), valuesOf(change), change.recorded?.thinned ?? 0];
  const verb = change.recorded?.unreadable === true ? unreadable : (verbs[change.kind] ?? 'changed');
  const what = `${shortened(change.path, pathCharsMax)} ${verb}`;
  const earlier = merged === 0 ? '' : ` (after ${counted(merged, 'other change')})`;
  return oneLine(
    `${what}${author === null ? '' : ` by ${author}`}${values === null ? '' : `: ${values}`}${earlier}`,
  );
}

/** `changes` are newest first. */
export function watchText(path: string, changes: readonly WatchedChange[], totals: WatchTotals): string {
  return [
    `${counted(totals.changes, 'change')} in the watch of ${shortened(path, pathCharsMax)}`,
    ...(totals.unlisted > 0 ? [`${counted(totals.unlisted, 'earlier change')} not listed`] : []),
    ...changes.toReversed().map(lineOf),
    ...(totals.hasGap ? ['The history has a gap in this time, so changes may be missing.'] : []),
  ].join('\n');
}
