import 'server-only';
import type { ClusterPermissions } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import type { LensCell, LensesResponse, LensNames, LensReport, SuggestedCommand } from '@/lib/api/lenses';
import { inLanguage } from '@/lib/base/localized-text';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Locale } from '@/lib/i18n/locale';
import { explanation, localize } from '@/lib/i18n/localize';
import type { Command } from '@/lib/lenses/command';
import { defaultRootOf, servicesOf } from '@/lib/lenses/dubbo/applications';
import type { Cell, LensText } from '@/lib/lenses/lens';
import type { ReadReport } from '@/lib/lenses/read-report';
import type { Unread } from '@/lib/lenses/unread';
import { formatSessionId } from '@/lib/protocol/session-id';
import { currentPermissions, requirePermission } from '@/lib/services/core/access/decide';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { rootsMax } from './known-roots';
import type { SeenFinding } from './open-findings';
import { targetOf } from './problem-targets';
import { clusterLenses } from './rounds';
import type { SeenRoot } from './seen-root';
import { reachableRoots, visibleRoots } from './visible-roots';

/** The replies about the systems of a cluster, in the caller's language. */

/** The first request may arrive before the first round has finished. */
const readyMs = 25_000;
/** A longer scan goes on after the response. */
const scanMs = 10_000;
const namesMax = 5_000;
const unreadPathsMax = 10;

/** An empty list would wrongly suggest that there is no system. */
async function requireRead(cluster: ClusterSettings): Promise<void> {
  if (await clusterLenses(cluster).ready(readyMs)) return;
  throw new ApiError(
    'DISCONNECTED',
    `The applications of ${cluster.id} could not be read yet. Try again in a moment.`,
    { isReading: clusterLenses(cluster).isStarting },
  );
}

const asOfNow = (cluster: ClusterSettings, root: SeenRoot): SeenRoot => ({
  ...root,
  fault: clusterLenses(cluster).whyOutdated(root),
});

/** Returns the part of a system that the caller may read. Without any, the caller does not learn whether it exists. */
export async function visibleRootAt(
  cluster: ClusterSettings,
  root: string,
  system: string | undefined,
): Promise<SeenRoot | undefined> {
  const requireWhole = (): void => requirePermission(cluster, 'read', { below: [root] });
  if (!currentPermissions(cluster.id).leads('read', root)) requireWhole();
  await requireRead(cluster);
  const [seen] = await visibleRoots(
    cluster,
    ({ lens, path }) => (system === undefined || lens.system === system) && path === root,
  );
  if (seen === undefined) requireWhole();
  return seen && asOfNow(cluster, seen);
}

const textIn = (locale: Locale, text: LensText): string =>
  typeof text === 'string' ? text : inLanguage(text, locale);

const tones = { danger: 0, warn: 1, note: 2 } as const;
const worstFirst = (left: SeenFinding, right: SeenFinding): number =>
  tones[left.tone] - tones[right.tone] || (right.affected ?? 0) - (left.affected ?? 0);

/** Uses the last scan. Scans pause while a cluster has no application and no viewer, so a viewer resumes them. */
export function applicationCount(cluster: ClusterSettings): number {
  const lenses = clusterLenses.made(cluster.id);
  if (lenses === undefined) return 0;
  if (clusterSession(cluster).isHeld) lenses.start();
  return reachableRoots(cluster).length;
}

export const commandIn = (locale: Locale, command: Command | null): SuggestedCommand => ({
  command: command?.line ?? null,
  dataLoss: command?.dataLoss ? textIn(locale, command.dataLoss) : null,
});
const noCommand: SuggestedCommand = { command: null, dataLoss: null };

function findingsOf(
  { lens, findings, fault, path, report }: SeenRoot,
  locale: Locale,
): LensReport['findings'] {
  const key = report === null ? 'lenses.notRead' : 'lenses.outdated';
  const why = fault === null ? null : textIn(locale, localize(key, { why: fault }));
  const failed = why === null ? [] : [{ tone: 'note' as const, text: why, since: null, ...noCommand, path }];
  const found = [...findings].sort(worstFirst).map((finding) => ({
    target: finding.subject && targetOf(lens.system, path, finding.subject),
    tone: finding.tone,
    text: textIn(locale, explanation(finding)),
    since: finding.since,
    ...commandIn(locale, finding.command),
    path: finding.path,
    unchecked: finding.unchecked ?? undefined,
  }));
  return [...failed, ...found];
}

/** A partial count is only a lower bound, and a lower bound of zero is no count. */
function valueOf({ value, isPartial }: ReadReport['facts'][number], locale: Locale): string {
  const text = textIn(locale, value);
  if (!isPartial || text === '' || text.startsWith('≥')) return text;
  // A name or an id is a plain string.
  if (typeof value === 'string' || !/^[\d,]+$/.test(text))
    return textIn(locale, localize('lenses.partial', { value: text }));
  return textIn(
    locale,
    text === '0' ? localize('lenses.noneRead') : localize('lenses.atLeast', { count: text }),
  );
}

const factsOf = ({ report }: SeenRoot, locale: Locale): LensReport['facts'] =>
  (report?.facts ?? []).map((fact) => ({
    name: fact.name,
    label: textIn(locale, fact.label),
    value: valueOf(fact, locale),
    path: fact.path ?? null,
    since: fact.since,
    isPartial: fact.isPartial,
  }));

const unreadView = (unread: readonly Unread[]): LensReport['unread'] =>
  [...Map.groupBy(unread, ({ reason }) => reason)].map(([reason, own]) => {
    const paths = reason === 'role' ? [] : own.map(({ path }) => path).sort();
    return { reason, count: reason === 'role' ? null : own.length, paths: paths.slice(0, unreadPathsMax) };
  });

function coverageOf({ report, fault, isPending }: SeenRoot) {
  const unread = unreadView(report?.unread ?? []);
  return { isPending, hasFailed: fault !== null, unread };
}

/** Adds one note for each system that has too many roots to read. */
function overLimit(
  cluster: ClusterSettings,
  access: ClusterPermissions,
  locale: Locale,
): LensesResponse['lenses'] {
  if (!access.hasAll('read')) return [];
  return [...clusterLenses(cluster).roots.overLimit].map(([system, total]) => {
    const text = textIn(locale, localize('lenses.partlyRead', { read: rootsMax, total }));
    const findings = [{ tone: 'note' as const, text, since: null, ...noCommand }];
    const unread = [{ reason: 'limit' as const, count: total - rootsMax, paths: [] }];
    return { system, root: '/', facts: [], findings, isPending: false, hasFailed: false, unread };
  });
}

/** Dubbo's instances are a root of their own. They belong to the registry that maps interfaces to them. */
function registryOf({ lens, path, report }: SeenRoot, all: readonly SeenRoot[]): string | undefined {
  if (lens.system !== 'dubbo' || report?.directory !== undefined) return undefined;
  const registries = all.filter((one) => one.report?.directory !== undefined);
  const isUsual = (one: SeenRoot): boolean =>
    servicesOf(one.path) === path && defaultRootOf(one.path) === one.path;
  return (
    registries.find(isUsual) ??
    registries.find((one) => one.report!.directory!.instanceFolders.includes(path))
  )?.path;
}

export async function listLenses(
  cluster: ClusterSettings,
  locale: Locale,
  scans = false,
): Promise<LensesResponse> {
  await requireRead(cluster);
  if (scans) await clusterLenses(cluster).scan(scanMs);
  const access = currentPermissions(cluster.id);
  const current = (await visibleRoots(cluster)).map((root) => asOfNow(cluster, root));
  const known = current.map((root) => ({
    system: root.lens.system,
    root: root.path,
    partOf: registryOf(root, current),
    facts: factsOf(root, locale).map(({ path: _, ...fact }) => fact),
    findings: findingsOf(root, locale),
    ...coverageOf(root),
  }));
  const { roots, scanState } = clusterLenses(cluster);
  const unsearched = unreadView(roots.unsearched.filter(({ path }) => access.at('read', path)));
  return { lenses: [...known, ...overLimit(cluster, access, locale)], unsearched, ...scanState };
}

export async function lensReportOf(
  cluster: ClusterSettings,
  { system, path: root }: { readonly system?: string | undefined; readonly path: string },
  locale: Locale,
): Promise<LensReport> {
  const access = currentPermissions(cluster.id);
  const seen = await visibleRootAt(cluster, root, system);
  if (seen === undefined)
    throw new ApiError('NO_NODE', `No such application was found at ${root}.`, { path: root });
  const { lens, path, report, at } = seen;
  const seesClients = access.below('clients', path);
  const cellOf = ({ text, session, ...rest }: Cell): LensCell => ({
    ...rest,
    text: textIn(locale, text),
    session: seesClients && session !== undefined && session !== 0n ? formatSessionId(session) : undefined,
  });
  return {
    system: lens.system,
    name: lens.name,
    root: path,
    title: report?.title ?? path,
    readAt: at,
    ...coverageOf(seen),
    caveats: seen.caveats.map((text) => textIn(locale, text)),
    facts: factsOf(seen, locale),
    findings: findingsOf(seen, locale),
    tables: (report?.tables ?? []).map(({ name, label, columns, rows, total, isPartial }) => ({
      name,
      label: textIn(locale, label),
      columns: columns.map((column) => textIn(locale, column)),
      rows: rows.map((row) => row.map(cellOf)),
      total,
      isPartial,
    })),
  };
}

export async function lensNamesOf(cluster: ClusterSettings): Promise<LensNames> {
  const names = (await visibleRoots(cluster)).flatMap(({ report }) => [...(report?.names ?? [])]);
  const total = names.length > namesMax ? names.length : undefined;
  return { names: Object.fromEntries(names.slice(0, namesMax)), total };
}

/** Returns a function that looks up a znode's label in the last reports. A label can derive from any znode of its root. */
export function lensLabels(cluster: ClusterSettings): (path: string) => string | undefined {
  const access = currentPermissions(cluster.id);
  const roots = reachableRoots(cluster).filter(({ path }) => access.below('read', path));
  return (path) => roots.find(({ report }) => report?.names?.has(path))?.report?.names?.get(path);
}
