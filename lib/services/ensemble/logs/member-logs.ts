import 'server-only';
import path from 'node:path';
import type { LogReport, MemberLogResponse } from '@/lib/api/member-logs';
import { memberName, type Member } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { LogSettings } from '@/lib/config/logs-schema';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { findMember } from '@/lib/services/core/clusters/find';
import { availabilityNow } from '@/lib/services/core/probes/quorum-now';
import { placeholdersOf } from '../restarts/command';
import { analyseLog, type LogAnalysis, type LogClue } from './analyse';
import { readTail } from './read-tail';

/** The members' logs. They are read only while somebody looks, and only their recognised lines are kept, in memory. */

const pageEveryMs = 5_000;
const problemEveryMs = 30_000;
const pastedKeptMs = 1_800_000;

type Report = LogAnalysis & Pick<LogReport, 'at' | 'fault' | 'otherServer'>;

interface MemberLog {
  read?: Report;
  reading?: Promise<void> | undefined;
  pasted?: Report | undefined;
}

const logsOf = perCluster('memberLogs', (_: ClusterSettings) => new Map<string, MemberLog>());

function logOf(cluster: ClusterSettings, member: Member): MemberLog {
  const logs = logsOf(cluster);
  const log = logs.get(memberName(member)) ?? {};
  logs.set(memberName(member), log);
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

/** Reads nothing. */
export function logFindings(cluster: ClusterSettings): (LogClue & { readonly member: string })[] {
  if (logsOf.made(cluster.id) === undefined) return [];
  return cluster.members.flatMap((member) => {
    const { read, pasted } = logOf(cluster, member);
    return [...(read?.clues ?? []), ...(pasted?.clues ?? [])].map((clue) => ({
      ...clue,
      member: memberName(member),
    }));
  });
}
