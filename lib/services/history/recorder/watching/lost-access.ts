import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { permissions } from '@/lib/protocol/data';
import { aclGrants } from '@/lib/services/core/acls/lockout';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { knownIdentities, laterAclsOf } from '@/lib/services/core/redaction/recorded-acls';
import type { Roots } from './roots';
import type { WatchHistory } from './watch-history';

/** Records that the console may no longer read a watched znode, which hides its stored values. */
export class LostAccess {
  /** A history may have the values of these, even if the known tree does not: a recorder or an earlier watch has read them. */
  private readonly unknown = new Set<string>();
  private isSearching = false;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly roots: Roots,
    private readonly history: WatchHistory,
    private readonly onRecorded: () => void,
    private readonly isStopped: () => boolean,
  ) {}

  /** Watches do not report what a recorder writes before it has taken them over. */
  private get isTakingOver(): boolean {
    return (
      this.roots.all.some(({ isUnlimited }) => isUnlimited) && recordedHistoryOf(this.cluster).shift !== null
    );
  }

  /** Call this when a read was refused, before the roots and the known tree are updated. */
  note(node: string): void {
    const watching = this.roots.covering(node).filter(({ isUnlimited }) => !isUnlimited);
    if (watching.length === 0 || watching.some(({ hidden }) => hidden.has(node))) return;
    const { known, writer } = this.history;
    const image = known.get(node);
    if (image === null || this.isTakingOver) {
      this.unknown.add(node);
      return this.searchSoon();
    }
    this.record(node, Number(image.stat.mtime) + writer.clock.offsetMs);
    // It stays on disk until the history has the change, so that a killed console finds the loss again.
    known.stage(node, image);
  }

  /** The znode may have changed in any way since its last read, so neither side is known. */
  private record(node: string, readMs: number): void {
    const atMs = clock.now();
    const sinceMs = Math.max(1, Math.min(readMs, atMs));
    const facts = { path: fromChroot(this.cluster, node), atMs, sinceMs, zxid: 0n, session: 0n };
    this.history.add([{ kind: 'acl', ...facts, before: undefined, after: null }]);
    this.onRecorded();
  }

  /** Call this periodically. A search of a long history must not delay the reads. */
  searchSoon(): void {
    if (this.isSearching || this.unknown.size === 0 || this.isTakingOver) return;
    this.isSearching = true;
    this.search().catch((error: unknown) => {
      this.isSearching = false;
      const fields = { event: 'watchesNotFollowed', cluster: this.cluster.id, err: error };
      if (!this.isStopped()) consoleHost().log.error(fields, 'the history could not be searched for watches');
    });
  }

  private async search(): Promise<void> {
    const { cluster, unknown } = this;
    while (unknown.size > 0 && !this.isStopped()) {
      const identities = await knownIdentities(cluster, clusterSession(cluster).use());
      if (this.isStopped()) break;
      const nodes = [...unknown];
      unknown.clear();
      for (const [node, [acl]] of await laterAclsOf(cluster, nodes)) {
        const isHidden = this.roots.covering(node).some(({ hidden }) => hidden.has(node));
        if (isHidden && acl && aclGrants(acl, permissions.READ, identities) && !this.isStopped())
          this.record(node, recordedHistoryOf(cluster).sinceMs ?? 0);
      }
    }
    this.isSearching = false;
  }
}
