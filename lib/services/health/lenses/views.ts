import 'server-only';
import type { ClusterPermissions } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import type { LensCell, LensesResponse, LensNames, LensReport, SuggestedCommand } from '@/lib/api/lenses';
import { inLanguage } from '@/lib/base/localized-text';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Locale } from '@/lib/i18n/locale';
import { explanation, localize } from '@/lib/i18n/localize';
import type { Command } from '@/lib/lenses/command';
import type { Cell, LensText } from '@/lib/lenses/lens';
import { formatSessionId } from '@/lib/protocol/session-id';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { rootsMax } from './known-roots';
import { clusterLenses, type SeenFinding, type SeenRoot } from './rounds';

/** A lens report covers the whole subtree of its root, so the caller needs permission to read all of it. */

/** The first request may arrive before the first round has finished. */
const readyMs = 25_000;
/** A longer scan goes on after the response. */
const scanMs = 10_000;
const namesMax = 5_000;

/** An empty list would wrongly suggest that there is no system. */
export async function requireRead(cluster: ClusterSettings): Promise<void> {
  if (await clusterLenses(cluster).ready(readyMs)) return;
  throw new ApiError(
    'DISCONNECTED',
    `The applications of ${cluster.id} could not be read yet. Try again in a moment.`,
  );
}

const textIn = (locale: Locale, text: LensText): string =>
  typeof text === 'string' ? text : inLanguage(text, locale);

const tones = { danger: 0, warn: 1, note: 2 } as const;
export const worstFirst = (left: SeenFinding, right: SeenFinding): number =>
  tones[left.tone] - tones[right.tone];

export const visibleRoots = (cluster: ClusterSettings, access: ClusterPermissions): SeenRoot[] =>
  clusterLenses(cluster)
    .list()
    .filter(({ path }) => access.below('read', path));

/** Uses the last scan. Scans pause while a cluster has no application and no viewer, so a viewer resumes them. */
export function applicationCount(cluster: ClusterSettings): number {
  const lenses = clusterLenses.made(cluster.id);
  if (lenses === undefined) return 0;
  if (clusterSession(cluster).isHeld) lenses.start();
  return visibleRoots(cluster, currentPermissions(cluster.id)).length;
}

export const commandIn = (locale: Locale, command: Command | null): SuggestedCommand => ({
  command: command?.line ?? null,
  dataLoss: command?.dataLoss ? textIn(locale, command.dataLoss) : null,
});
const noCommand: SuggestedCommand = { command: null, dataLoss: null };

function findingsOf({ findings, fault, path }: SeenRoot, locale: Locale): LensReport['findings'] {
  const why = fault === null ? null : textIn(locale, localize('lenses.notRead', { why: fault }));
  const failed = why === null ? [] : [{ tone: 'note' as const, text: why, since: null, ...noCommand, path }];
  const found = [...findings].sort(worstFirst).map((finding) => ({
    tone: finding.tone,
    text: textIn(locale, explanation(finding)),
    since: finding.since,
    ...commandIn(locale, finding.command),
    path: finding.path,
  }));
  return [...failed, ...found];
}

/** Adds one note for each system that has too many roots to read. */
function unread(
  cluster: ClusterSettings,
  access: ClusterPermissions,
  locale: Locale,
): LensesResponse['lenses'] {
  if (!access.hasAll('read')) return [];
  return [...clusterLenses(cluster).roots.overLimit].map(([system, total]) => {
    const text = textIn(locale, localize('lenses.partlyRead', { read: rootsMax, total }));
    const findings = [{ tone: 'note' as const, text, since: null, ...noCommand }];
    return { system, root: '/', facts: [], findings, isPending: false };
  });
}

export async function listLenses(
  cluster: ClusterSettings,
  locale: Locale,
  scans = false,
): Promise<LensesResponse> {
  await requireRead(cluster);
  if (scans) await clusterLenses(cluster).scan(scanMs);
  const access = currentPermissions(cluster.id);
  const known = visibleRoots(cluster, access).map((root) => ({
    system: root.lens.system,
    root: root.path,
    facts: (root.report?.facts ?? []).map(({ name, label, value, since }) => ({
      name,
      since,
      label: textIn(locale, label),
      value: textIn(locale, value),
    })),
    findings: findingsOf(root, locale),
    isPending: root.isPending,
  }));
  return { lenses: [...known, ...unread(cluster, access, locale)], ...clusterLenses(cluster).scanState };
}

export async function lensReportOf(
  cluster: ClusterSettings,
  { system, path: root }: { readonly system?: string | undefined; readonly path: string },
  locale: Locale,
): Promise<LensReport> {
  await requireRead(cluster);
  const access = currentPermissions(cluster.id);
  const seen = visibleRoots(cluster, access).find(
    ({ lens, path }) => (system === undefined || lens.system === system) && path === root,
  );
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
    isPending: seen.isPending,
    facts: (report?.facts ?? []).map((fact) => ({
      name: fact.name,
      label: textIn(locale, fact.label),
      value: textIn(locale, fact.value),
      path: fact.path ?? null,
      since: fact.since,
    })),
    findings: findingsOf(seen, locale),
    tables: (report?.tables ?? []).map(({ name, label, columns, rows, total }) => ({
      name,
      label: textIn(locale, label),
      columns: columns.map((column) => textIn(locale, column)),
      rows: rows.map((row) => row.map(cellOf)),
      total,
    })),
  };
}

export function lensNamesOf(cluster: ClusterSettings): LensNames {
  const roots = visibleRoots(cluster, currentPermissions(cluster.id));
  const names = roots.flatMap(({ report }) => [...(report?.names ?? [])]);
  return { names: Object.fromEntries(names.slice(0, namesMax)) };
}

/** Returns a function that looks up a znode's label in the last reports. */
export function lensLabels(cluster: ClusterSettings): (path: string) => string | undefined {
  const roots = visibleRoots(cluster, currentPermissions(cluster.id));
  return (path) => roots.find(({ report }) => report?.names?.has(path))?.report?.names?.get(path);
}
