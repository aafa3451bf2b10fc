import 'server-only';
import type { DriftRow } from '@/lib/api/members';
import { memberName } from '@/lib/base/connection-string';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { asPurpose } from '@/lib/services/core/meter/meter';
import type { MemberRow } from '@/lib/services/core/probes/member-row';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { driftRows } from './drift';
import type { MemberFacts } from './member-facts';
import { readFacts } from './members-reading';

/**
 * Reads all members' settings when a member appears or restarts, and otherwise every ten minutes. A difference is
 * reported only after two readings, because members receive a new configuration one at a time.
 */

const everyMs = 600_000;
const minGapMs = 10_000;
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

const nothingSeen: SettingsSeen = { members: [], rows: [], since: 0 };

const serves = ({ reading }: MemberRow): boolean => reading !== null && servingRoles.has(reading.role);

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

class SettingsWatch {
  private before: SettingsRound | undefined;
  private last: SettingsRound | undefined;
  private seen = nothingSeen;
  private isReading = false;
  /** Kept while a member is down. */
  readonly serverIds = new Map<string, string>();

  constructor(private readonly cluster: ClusterSettings) {}

  /** Returns the last result, and starts a reading if one is due. */
  look(now: number): SettingsSeen {
    const rows = clusterProber(this.cluster).list();
    if (!this.isReading && isDue(this.before, this.last, rows, now)) {
      this.isReading = true;
      void this.read(rows, now).finally(() => (this.isReading = false));
    }
    return this.seen;
  }

  private async read(rows: readonly MemberRow[], at: number): Promise<void> {
    const { id, members } = this.cluster;
    const asked = new Set(rows.filter(serves).map(({ name }) => name));
    const facts = await asPurpose(id, 'probe', () =>
      Promise.all(
        members.map(async (member): Promise<MemberFacts | null> => {
          return asked.has(memberName(member)) ? (await readFacts(this.cluster, member)).facts : null;
        }),
      ),
    );
    for (const [index, member] of members.entries()) {
      const serverId = facts[index]?.settings.get('serverId');
      // A standalone server reports the id 0, but has no server line.
      if (serverId !== undefined && rows[index]?.reading?.role !== 'standalone')
        this.serverIds.set(memberName(member), serverId);
    }
    const round = { at, asked, rows: driftRows(facts.map((one) => ({ version: null, facts: one }))) };
    const found = lastingRows(this.last, round);
    const isKnown =
      found.length === this.seen.rows.length &&
      found.every((row, index) => isSame(row, this.seen.rows[index]!));
    [this.before, this.last] = [this.last, round];
    if (!isKnown) this.seen = { members: members.map(memberName), rows: found, since: at };
  }
}

const watches = perCluster('settingsWatch', (cluster: ClusterSettings) => new SettingsWatch(cluster));

export const settingsSeen = (cluster: ClusterSettings, now: number): SettingsSeen =>
  watches(cluster).look(now);

/** Returns the id that a member reported in `conf`. It identifies members whose server lines have no client address. */
export const reportedServerId = (cluster: ClusterSettings, member: string): string | null =>
  watches(cluster).serverIds.get(member) ?? null;
