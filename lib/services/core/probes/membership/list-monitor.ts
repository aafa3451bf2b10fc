import 'server-only';
import { memberName, type Member } from '@/lib/base/connection-string';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { isReconfigured, lacksServer } from './ensemble-config';
import type { MemberRow } from '../readings/member-row';
import { servesInEnsemble } from '../quorum/observations';
import { isListDue, mayHaveRejoined, type OwnList, reportsList, unreadList } from './own-list';
import { readOwnList } from './read-list';
import { isShared, type ProbeReading } from '../readings/reading';

/** Keeps each member's own server list. A probe waits briefly for it, so that a list from before a restart is not used. */

const waitMs = 1_000;
/** After this many failures in a row, the list counts as unreadable. */
const failuresMax = 2;
const retryMs = 60_000;

class ListMonitor {
  readonly lists = new Map<string, OwnList>();
  private readonly reading = new Set<string>();
  private readonly failures = new Map<string, number>();

  constructor(private readonly cluster: ClusterSettings) {}

  /** `rows` do not have the new reading yet. */
  async follow(member: Member, reading: ProbeReading, rows: readonly MemberRow[]): Promise<void> {
    const name = memberName(member);
    const row = rows.find((one) => one.name === name)!;
    const last = this.lists.get(name);
    const isInEnsemble = servesInEnsemble(reading);
    if (isShared(reading) || reading.role === 'standalone' || (isInEnsemble && !reportsList(reading)))
      return void this.lists.delete(name);
    if (!isInEnsemble) return;
    if (last === undefined || mayHaveRejoined(row.reading, reading)) {
      this.failures.delete(name);
      this.lists.set(name, { ...(last ?? unreadList(reading.at)), isPending: true });
    } else {
      const isRetryDue = this.failures.has(name) && Math.abs(reading.at - last.at) >= retryMs;
      if (!last.isPending && !isRetryDue && !isListDue(last, reading.at, this.missingSince(row, last, rows)))
        return;
    }
    if (this.reading.has(name)) return;
    await waitAtMost(waitMs, this.read(member, reading));
  }

  /** Returns when another member last stopped serving, which a reconfig may explain. Only the first serving member checks. */
  private missingSince(row: MemberRow, { config }: OwnList, rows: readonly MemberRow[]): number | null {
    const serving = rows.filter(({ reading }) => reading !== null && servesInEnsemble(reading));
    if (serving[0] !== row || config === null) return null;
    const isRemoved = ({ name }: MemberRow) => {
      const id = this.lists.get(name)?.id ?? null;
      return id === null ? rows.length > config.servers.length : lacksServer(config, id);
    };
    const missing = rows.filter(
      (one) => !serving.includes(one) && !(isReconfigured(config) && isRemoved(one)),
    );
    return missing.length === 0 ? null : Math.max(...missing.map(({ since }) => since));
  }

  private async read(member: Member, reading: ProbeReading): Promise<void> {
    const name = memberName(member);
    this.reading.add(name);
    try {
      const read = () => readOwnList(this.cluster, member, reading);
      this.lists.set(name, await asPurpose(this.cluster.id, 'probe', read));
      this.failures.delete(name);
    } catch {
      const failures = (this.failures.get(name) ?? 0) + 1;
      this.failures.set(name, failures);
      const last = this.lists.get(name);
      if (last === undefined || failures < failuresMax) return;
      this.lists.set(name, last.isPending ? unreadList(reading.at) : { ...last, at: reading.at });
    } finally {
      this.reading.delete(name);
    }
  }
}

export const listMonitor = perCluster(
  'listMonitor',
  (cluster: ClusterSettings) => new ListMonitor(cluster),
  'forget',
);
