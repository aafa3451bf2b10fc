import 'server-only';
import type { Problem } from '@/lib/api/problems';
import type { System } from '@/lib/api/applications/systems';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { decoded } from '@/lib/lenses/dubbo/entries';
import type { Finding, LocalizedText } from '@/lib/lenses/lens';
import { whySkippedIn } from '@/lib/lenses/skipped-checks';
import { affects } from '@/lib/lenses/unread';
import { unreadClause } from '@/lib/lenses/unread-notes';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { PeriodStore } from '../periods/period-store';
import { subjectAt, targetOf } from './problem-targets';
import { clusterLenses } from './rounds';
import type { SeenRoot } from './seen-root';

/** For an alert from before a restart: says why the readings since then cannot show that it is over. */

interface EarlierAlert {
  /** Absent if an earlier release stored the alert for the whole system. */
  readonly target?: string | undefined;
  readonly from?: readonly string[] | undefined;
}

/** An alert stores only a few sources, so those of an application with many interfaces come from its period. */
function sourcesOf(stored: Problem | undefined): readonly string[] | undefined {
  if (stored?.kind !== 'dubbo' || stored.words?.['subject'] === undefined) return undefined;
  const mappingOf = (path: string): string =>
    joinPath(parentPath(path), `mapping/${decoded(nodeName(path))}`);
  return stored.paths?.flatMap((path) => [path, mappingOf(path)]);
}

/** Whether a finding of this target was seen once, and waits for the next reading. */
function isPending({ lens, path, report, isPending: hasAny }: SeenRoot, target: string | undefined): boolean {
  const isOwn = ({ subject, tone }: Finding): boolean =>
    tone !== 'note' && targetOf(lens.system, path, subject) === target;
  return hasAny && (target === undefined || report?.findings.some(isOwn) === true);
}

function whyUnread({ path, report }: SeenRoot, from: readonly string[] | undefined): LocalizedText | null {
  const isAffected = affects(report?.facts.length === 0 ? undefined : from);
  const unread = report?.unread.filter((one) => isAffected(one.path)) ?? [];
  return unread.length === 0 ? null : unreadClause(path, unread);
}

/** A service's znode disappears with its last instance, and only the earlier process remembered it. */
function goneService(
  roots: readonly SeenRoot[],
  from: readonly string[],
  stored: Problem | undefined,
): string | undefined {
  const name = stored?.words?.['subject'];
  if (name !== undefined)
    return name === stored?.application ? stored.paths?.find((at) => nodeName(at) === name) : undefined;
  return from.find((at) =>
    roots.some(({ path, report }) => parentPath(at) === path && report?.memory?.has(nodeName(at)) === false),
  );
}

function isServing({ lens, path, report }: SeenRoot, target: string | undefined): boolean {
  const name = target === undefined ? undefined : subjectAt(lens.system, path, target)?.name;
  return name !== undefined && report?.serving?.has(name) === true;
}

function whySkipped({ lens, path, report }: SeenRoot, target: string | undefined): LocalizedText | null {
  const subject = target === undefined ? null : subjectAt(lens.system, path, target);
  return subject && whySkippedIn(report?.skipped)(subject.name);
}

/** Whether the subject of a problem that has ended is still not registered, because it was deleted or forgotten. */
export function hasVanished(
  { id }: ClusterSettings,
  {
    kind,
    target,
    application,
    isDown,
  }: Pick<Problem, 'target' | 'application' | 'isDown'> & { readonly kind: string },
): boolean {
  const roots = clusterLenses.made(id)?.list() ?? [];
  if (target === undefined) return false;
  if (isDown && application !== undefined) return !roots.some((root) => isServing(root, target));
  return roots.some(({ lens: { system }, path, report }) => {
    const name = system === kind ? subjectAt(system, path, target)?.name : undefined;
    return name !== undefined && report?.isGone?.(name) === true;
  });
}

export function whySystemUnchecked(
  cluster: ClusterSettings,
  system: System,
  { target, ...alert }: EarlierAlert,
): LocalizedText | null {
  const lenses = clusterLenses.made(cluster.id);
  if (lenses?.hasRead !== true) return localize('whyUnchecked.notYet');
  const stored =
    target === undefined
      ? undefined
      : new PeriodStore(metricsDatabase()).last(cluster.id, system, target)?.problem;
  const from = alert.from ?? sourcesOf(stored);
  const root = stored?.origin?.place?.path;
  const isAffected = affects(from ?? (root === undefined ? undefined : [root]));
  const isOfTarget = ({ path }: SeenRoot): boolean =>
    target === undefined || subjectAt(system, path, target) !== null;
  const own = lenses.list().filter((one) => one.lens.system === system && isOfTarget(one));
  const candidates = own.length > 0 ? own : lenses.list().filter(({ isRecognised }) => !isRecognised);
  const roots = candidates.filter(({ path }) => isAffected(path));
  const [outdated] = roots.flatMap((one) => lenses.whyOutdated(one) ?? []);
  if (outdated !== undefined) return outdated;
  if (own.some((one) => isPending(one, target))) return localize('whyUnchecked.notYet');
  if (own.some((one) => isServing(one, target))) return null;
  const [unread] = roots.flatMap((one) => whyUnread(one, from) ?? []);
  if (unread !== undefined) return unread;
  const [skipped] = own.flatMap((one) => whySkipped(one, target) ?? []);
  if (skipped !== undefined) return skipped;
  const gone = goneService(roots, from ?? [], stored);
  if (gone !== undefined) return localize('unread.gone', { path: gone });
  // An ACL may now hide the root from the scan.
  const isHidden = lenses.roots.unsearched.some(({ path, reason }) => reason === 'acl' && isAffected(path));
  return own.length === 0 && isHidden ? localize('whyUnchecked.withheld') : null;
}
