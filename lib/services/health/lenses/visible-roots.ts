import 'server-only';
import type { ClusterPermissions } from '@/lib/access/roles';
import { visibilityOf } from '@/lib/access/visibility';
import type { ClusterSettings } from '@/lib/config/settings';
import { readReport, type ReadReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import { Unread } from '@/lib/lenses/unread';
import { isUnreadNote, unreadNotes } from '@/lib/lenses/unread-notes';
import { readerKey } from '@/lib/services/core/access/caller';
import { currentPermissions } from '@/lib/services/core/access/decide';
import type { SeenFinding } from './open-findings';
import { clusterLenses } from './rounds';
import type { SeenRoot } from './seen-root';

/**
 * The systems as the caller may see them. For a role that covers a part of one, its lens runs again on that part of the
 * last reading. So the report cannot reveal the rest, and the members get no request.
 */

/** Keeps a result for each root and reader until the next round. */
function perReader<Result>(compute: (root: SeenRoot, access: ClusterPermissions) => Result) {
  const results = new WeakMap<SeenRoot, Map<string, Result>>();
  return ({ id }: ClusterSettings, root: SeenRoot): Result => {
    const own = results.getOrInsert(root, new Map());
    const key = readerKey(id);
    return own.getOrInsertComputed(key, () => compute(root, currentPermissions(id)));
  };
}

const coversPart = perReader(({ reading }, access) => reading?.has((at) => access.at('read', at)) === true);

/** Returns the roots of which the caller may read something. Their reports are not filtered. */
export function reachableRoots(cluster: ClusterSettings): SeenRoot[] {
  const access = currentPermissions(cluster.id);
  return clusterLenses(cluster)
    .list()
    .filter(
      (root) =>
        access.below('read', root.path) || (access.leads('read', root.path) && coversPart(cluster, root)),
    );
}

/** The whole system's readings show when a finding began, and whether it was only transient. */
function findingsOf(report: ReadReport, whole: SeenRoot): SeenFinding[] {
  const byKind = new Map(whole.findings.map((one) => [one.kind, one]));
  return report.findings.flatMap((finding) => {
    const known = byKind.get(finding.kind);
    if (known === undefined && finding.isBrief === true && whole.isPending) return [];
    const isSame = known !== undefined && (known.subject !== undefined || known.is.en === finding.is.en);
    const unchecked = whole.fault === null ? null : (known?.unchecked ?? null);
    const since = finding.since ?? (isSame ? known.since : null);
    return [{ ...finding, since, seen: known?.seen ?? whole.at, unchecked }];
  });
}

async function partOf(whole: SeenRoot, access: ClusterPermissions): Promise<SeenRoot | null> {
  const { lens, path, reading } = whole;
  const { memory, owners } = whole.report ?? {};
  const options = { wasSeen: true, memory, owners, role: visibilityOf(access) };
  const report = await readReport(lens, new Reading(reading!.replay(), Infinity), path, options);
  return report && { ...whole, report, findings: findingsOf(report, whole) };
}

/** A lens can read outside its root, as Dubbo's does for instances. */
function withoutHiddenPaths(root: SeenRoot, access: ClusterPermissions): SeenRoot {
  const { report, path, at } = root;
  const isShown = (one: Unread): boolean => one.reason !== 'role' && access.at('read', one.path);
  if (report === null || report.unread.every(isShown)) return root;
  const unread = [...report.unread.filter(isShown), new Unread(path, 'role')];
  const notes = unreadNotes(path, unread).map((note) => ({ ...note, seen: at, unchecked: null }));
  const findings = [...root.findings.filter((finding) => !isUnreadNote(finding)), ...notes];
  return { ...root, report: { ...report, unread }, findings };
}

const viewOf = perReader(async (root, access) => {
  const own = access.below('read', root.path) ? root : await partOf(root, access);
  return own && withoutHiddenPaths(own, access);
});

export async function visibleRoots(
  cluster: ClusterSettings,
  isWanted: (root: SeenRoot) => boolean = () => true,
): Promise<SeenRoot[]> {
  const roots = reachableRoots(cluster).filter(isWanted);
  if (currentPermissions(cluster.id).hasAll('read')) return roots;
  return (await Promise.all(roots.map((root) => viewOf(cluster, root)))).filter((root) => root !== null);
}
