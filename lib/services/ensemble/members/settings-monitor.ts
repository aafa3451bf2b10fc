import 'server-only';
import type { DriftRow } from '@/lib/api/members';
import { memberName, type Member } from '@/lib/base/connection-string';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { asPurpose } from '@/lib/services/core/meter/meter';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { reportedConfigs } from '@/lib/services/core/probes/membership/read-config';
import { noteFolders, type FolderReport } from '../folders/folder-monitor';
import { reportedSizes } from '../folders/reported-sizes';
import { driftRows } from './drift';
import type { MemberFacts } from './member-facts';
import { readFacts } from './members-reading';
import { foldersOf, reportOf, type ReportedFolders } from './reported-config';

/**
 * Reads all members' settings when a member appears or restarts, and otherwise every ten minutes. A difference is
 * reported only after two readings, because members receive a new configuration one at a time.
 */

const everyMs = 600_000;
const minGapMs = 10_000;
const firstWaitMs = 1_000;
const servingRoles: ReadonlySet<string> = new Set(['leader', 'follower', 'observer', 'standalone']);

export interface SettingsRound {
  readonly at: number;
  /** The members that were serving. The others do not answer. */
  readonly asked: ReadonlySet<string>;
  readonly rows: readonly DriftRow[];
}

export interface SettingsSeen {
  /** In the order of the values of each row. */
  readonly members: readonly string[];
  readonly rows: readonly DriftRow[];
  /** Since when the rows have been unchanged. */
  readonly since: number;
}

interface SettingsCoverage {
  /** The members that reported their configuration in the last reading. */
  readonly reporting: readonly string[];
  /** There is no reading yet, or a difference awaits its second one. */
  readonly isPending: boolean;
}

const nothingSeen: SettingsSeen = { members: [], rows: [], since: 0 };

/** Excludes shared addresses, where each reading could return another member's settings and folder sizes. */
const serves = ({ reading, sharedAt }: MemberRow): boolean =>
  reading !== null && sharedAt === null && servingRoles.has(reading.role);

function isSame(left: DriftRow, right: DriftRow): boolean {
  return left.name === right.name && left.values.every((value, index) => value === right.values[index]);
}

const differing = (round: SettingsRound | undefined) => round?.rows.filter(({ differs }) => differs) ?? [];

export const lastingRows = (before: SettingsRound | undefined, last: SettingsRound | undefined): DriftRow[] =>
  differing(last).filter((row) => differing(before).some((one) => isSame(one, row)));

export function isDue(
  before: SettingsRound | undefined,
  last: SettingsRound | undefined,
  rows: readonly MemberRow[],
  now: number,
): boolean {
  if (last === undefined) return rows.every(({ reading }) => reading !== null) && rows.some(serves);
  const ageMs = Math.abs(now - last.at);
  if (ageMs < minGapMs) return false;
  const isNew = rows.some(
    (row) => serves(row) && (!last.asked.has(row.name) || (row.starts.at(-1) ?? 0) >= last.at),
  );
  return isNew || ageMs >= everyMs || lastingRows(before, last).length < differing(last).length;
}

/** The data folders that each member last reported. */
export const reportedFolders = perCluster(
  'reportedFolders',
  (_: ClusterSettings) => new Map<string, ReportedFolders>(),
  'forget',
);

class SettingsMonitor {
  private before: SettingsRound | undefined;
  private last: SettingsRound | undefined;
  private seen = nothingSeen;
  private reporting: readonly string[] = [];
  private reading: Promise<void> | null = null;

  constructor(private readonly cluster: ClusterSettings) {}

  /** Returns the last result, and starts a reading if one is due. */
  poll(now: number): SettingsSeen {
    const rows = clusterProber(this.cluster).list();
    if (this.reading === null && isDue(this.before, this.last, rows, now))
      this.reading = this.read(rows, now).finally(() => (this.reading = null));
    return this.seen;
  }

  coverage(): SettingsCoverage {
    const { before, last, reporting } = this;
    const isPending = last === undefined || lastingRows(before, last).length < differing(last).length;
    return { reporting, isPending };
  }

  /** Waits at most `waitMs` for the first reading. */
  async first(now: number, waitMs: number): Promise<void> {
    this.poll(now);
    if (this.last !== undefined || this.reading === null) return;
    await waitAtMost(waitMs, this.reading);
  }

  private async read(rows: readonly MemberRow[], at: number): Promise<void> {
    const { id, members } = this.cluster;
    const asked = new Set(rows.filter(serves).map(({ name }) => name));
    const folders = new Map<string, FolderReport>();
    const factsOf = async (member: Member, index: number): Promise<MemberFacts | null> => {
      if (!asked.has(memberName(member))) return null;
      const { facts, sources } = await readFacts(this.cluster, member);
      const version = rows[index]?.reading?.version ?? null;
      const sizes = reportedSizes(facts?.settings ?? new Map(), version, sources[0]!);
      if (sizes !== null) folders.set(memberName(member), sizes);
      const paths = facts && foldersOf(facts);
      if (paths !== null) reportedFolders(this.cluster).set(memberName(member), paths);
      // A standalone server reports the id 0, but has no server line.
      if (rows[index]?.reading?.role === 'standalone')
        reportedConfigs(this.cluster).delete(memberName(member));
      else if (facts !== null) reportedConfigs(this.cluster).set(memberName(member), reportOf(facts, at));
      return facts;
    };
    const facts = await asPurpose(id, 'probe', () => Promise.all(members.map(factsOf)));
    noteFolders(this.cluster, at, folders);
    const round = { at, asked, rows: driftRows(facts.map((one) => ({ version: null, facts: one }))) };
    const found = lastingRows(this.last, round);
    const isKnown =
      found.length === this.seen.rows.length &&
      found.every((row, index) => isSame(row, this.seen.rows[index]!));
    this.before = this.last;
    this.last = round;
    this.reporting = members.filter((_, index) => facts[index]?.settings.has('tickTime')).map(memberName);
    if (!isKnown) this.seen = { members: members.map(memberName), rows: found, since: at };
  }
}

const monitorOf = perCluster('settingsMonitor', (cluster: ClusterSettings) => new SettingsMonitor(cluster));

export const settingsSeen = (cluster: ClusterSettings, now: number): SettingsSeen =>
  monitorOf(cluster).poll(now);

export const settingsCoverage = (cluster: ClusterSettings): SettingsCoverage => monitorOf(cluster).coverage();

/** The first verdict needs the members' ids, so that it does not count one id twice. */
export const firstSettings = (cluster: ClusterSettings, now: number, waitMs = firstWaitMs): Promise<void> =>
  monitorOf(cluster).first(now, waitMs);
