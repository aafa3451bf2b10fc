import 'server-only';
import path from 'node:path';
import type { LogReport, MemberLogResponse } from '@/lib/api/member-logs';
import { ConcurrencyLimiter } from '@/lib/base/concurrency-limiter';
import { memberName, type Member } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { LogSettings } from '@/lib/config/logs-schema';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { findMember } from '@/lib/services/core/clusters/find';
import { isLargeFleet } from '@/lib/services/core/meter/large-fleet';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { placeholdersOf } from '../restarts/command';
import { analyseLog, type LogAnalysis, type LogClue } from './analyse';
import { readTail } from './read-tail';

/** The members' logs. Only their recognised lines are kept, in memory. */

const pageEveryMs = 5_000;
const problemEveryMs = 30_000;
const pastedKeptMs = 1_800_000;
/** A new problem is read for in each round of alerts, so that its alert has the cause without waiting for it. */
const backgroundMs = { first: 8_000, refusals: 25_000, rest: 300_000 };
/** After that, the time between two reads is this share of the problem's age. */
const backoffShare = 0.15;
/** An older read does not show that clients are still refused. */
const seriesValidMs = 120_000;

/** An outage of many clusters must not start a command for each member at once. */
const backgroundReads = singleton('backgroundLogReads', () => new ConcurrencyLimiter(8, Infinity));

type Report = LogAnalysis & Pick<LogReport, 'at' | 'fault' | 'otherServer'>;

interface MemberLog {
  read?: Report;
  reading?: Promise<void> | undefined;
  pasted?: Report | undefined;
  isQueued?: boolean;
  /** The problems that the log may explain, and since when they have been these. */
  trouble?: { readonly kinds: string; readonly since: number };
}

const logsOf = perCluster('memberLogs', (_: ClusterSettings) => new Map<string, MemberLog>());

function logOf(cluster: ClusterSettings, member: Member): MemberLog {
  const logs = logsOf(cluster);
  const log = logs.getOrInsert(memberName(member), {});
  if (log.pasted !== undefined && clock.now() - log.pasted.at > pastedKeptMs) log.pasted = undefined;
  return log;
}

function settingsOf(cluster: ClusterSettings, member: Member): LogSettings | undefined {
  if (!cluster.bundled) return cluster.logs;
  const name = cluster.members.length === 1 ? 'server' : `zk${cluster.members.indexOf(member) + 1}`;
  const folder = path.join(cluster.snapshot?.folder ?? consoleHost().settings.dataDir, name);
  return { from: { file: 'server.log' }, ssh: null, folder, timeZone: null };
}

const idOf = (cluster: ClusterSettings, member: Member): string | null =>
  availabilityNow(cluster).members.find(({ name }) => name === memberName(member))?.id ?? null;

/** The log of another server is no evidence about this one. A wrong myid looks the same, so that clue remains. */
function reportOf(analysis: LogAnalysis, id: string | null, at: number, fault: Report['fault']): Report {
  const { serverId, clues } = analysis;
  if (id === null || serverId === null || serverId === id)
    return { ...analysis, at, fault, otherServer: null };
  const aboutId = clues.filter(({ cause }) => cause === 'serverLines' || cause === 'sameId');
  return { ...analysis, clues: aboutId, at, fault, otherServer: serverId };
}

/** All callers share one read. Never rejects. */
function refresh(cluster: ClusterSettings, member: Member, everyMs: number): Promise<void> | undefined {
  const log = logOf(cluster, member);
  const settings = settingsOf(cluster, member);
  if (settings === undefined) return void delete log.read;
  if (log.read !== undefined && Math.abs(clock.now() - log.read.at) < everyMs) return undefined;
  const id = idOf(cluster, member);
  return (log.reading ??= readTail(cluster, settings, member, placeholdersOf(member, id)).then((tail) => {
    const { text, fault, modifiedAt } = tail;
    const at = clock.now();
    log.reading = undefined;
    log.read = reportOf(analyseLog(text, at, { timeZone: settings.timeZone, modifiedAt }), id, at, fault);
  }));
}

function viewOf(cluster: ClusterSettings, { read, pasted }: MemberLog): MemberLogResponse {
  const may = currentPermissions(cluster.id);
  const visible = (report: Report | undefined): LogReport | null =>
    report === undefined
      ? null
      : {
          ...report,
          messages: report.messages.filter(({ needs }) => needs === undefined || may.hasAll(needs)),
        };
  return { read: visible(read), pasted: visible(pasted) };
}

export async function memberLog(cluster: ClusterSettings, name: string): Promise<MemberLogResponse> {
  const member = findMember(cluster, name);
  await refresh(cluster, member, pageEveryMs);
  return viewOf(cluster, logOf(cluster, member));
}

export function pasteLog(cluster: ClusterSettings, name: string, text: string): MemberLogResponse {
  const member = findMember(cluster, name);
  const log = logOf(cluster, member);
  const at = clock.now();
  log.pasted =
    text.trim() === '' ? undefined : reportOf(analyseLog(text, at), idOf(cluster, member), at, null);
  return viewOf(cluster, log);
}

/** Starts to read the logs that may explain a problem of this member, or with null of the whole ensemble. */
export function readLogsFor(cluster: ClusterSettings, name: string | null): void {
  for (const member of cluster.members)
    if (name === null || name === memberName(member)) void refresh(cluster, member, problemEveryMs);
}

/** Whether the console has read enough of a member's log to know if it still refuses clients. */
export function isLogCurrent(cluster: ClusterSettings, name: string, now: number): boolean {
  const member = cluster.members.find((one) => memberName(one) === name);
  if (member === undefined) return false;
  const { read, pasted } = logOf(cluster, member);
  const isOwn = (report: Report | undefined): report is Report =>
    report !== undefined && report.fault === null && report.otherServer === null;
  const isFresh = ({ at }: Report): boolean => now - at <= seriesValidMs;
  if (isOwn(pasted) && isFresh(pasted)) return true;
  return (
    isOwn(read) &&
    (isFresh(read) || (pasted === undefined && read.clues.every(({ series }) => series === null)))
  );
}

function backgroundEveryMs(cluster: ClusterSettings, { read, trouble }: MemberLog): number {
  const { first, refusals, rest } = backgroundMs;
  const refuses = read?.clues.some(({ series }) => series !== null) === true;
  if (trouble?.kinds)
    return Math.min(refuses ? refusals : rest, Math.max(first, (clock.now() - trouble.since) * backoffShare));
  if (refuses) return refusals;
  // Some refusals of clients appear only in the log.
  return cluster.logs === undefined || isLargeFleet() ? Infinity : rest;
}

/** Starts the reads that are due while no page is open. `problems` are those that a log may explain. */
export function followLogs(
  cluster: ClusterSettings,
  problems: readonly { readonly kind: string; readonly member: string | null }[],
): void {
  if (cluster.logs === undefined && !cluster.bundled) return;
  for (const member of cluster.members) {
    const log = logOf(cluster, member);
    const own = problems.filter((one) => one.member === null || one.member === memberName(member));
    const kinds = own.map(({ kind }) => kind).join();
    if (kinds !== log.trouble?.kinds) log.trouble = { kinds, since: clock.now() };
    const everyMs = backgroundEveryMs(cluster, log);
    const isDue = everyMs !== Infinity && Math.abs(clock.now() - (log.read?.at ?? 0)) >= everyMs;
    if (!isDue || log.isQueued === true) continue;
    log.isQueued = true;
    void backgroundReads().run(async () => {
      if (!hasEnded(cluster)) await refresh(cluster, member, everyMs);
      log.isQueued = false;
    });
  }
}

type Finding = Omit<LogClue, 'endsLog'> & { readonly member: string; readonly isLastKnown: boolean };

/** Reads nothing. */
export function logFindings(cluster: ClusterSettings, now: number): Finding[] {
  if (logsOf.made(cluster.id) === undefined) return [];
  return cluster.members.flatMap((member) => {
    const { read, pasted } = logOf(cluster, member);
    const name = memberName(member);
    const neverRan = (): boolean =>
      availabilityNow(cluster).members.some(({ row }) => row.name === name && row.lastRole === null);
    return [read, pasted].flatMap((report) =>
      (report?.clues ?? []).map(({ endsLog, series, ...clue }) => ({
        ...clue,
        member: name,
        series: now - report!.at <= seriesValidMs ? series : null,
        isLastKnown: endsLog && neverRan(),
      })),
    );
  });
}
