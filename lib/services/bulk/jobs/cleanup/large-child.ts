import 'server-only';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { counterLimits } from '@/lib/data/subtree/counter-plan';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { failureOf } from '@/lib/protocol/multi';
import { parentPath } from '@/lib/protocol/path';
import { identitiesOf } from '@/lib/services/core/acls/identities';
import { aclMayGrant, type AclIdentity } from '@/lib/services/core/acls/lockout';
import { requestLimit } from '@/lib/services/core/clusters/request-limit';
import { meter } from '@/lib/services/core/meter/meter';
import { failureForCode } from '../items/apply';
import type { JobItem } from '../items/item';
import type { SavedZnode, Skip } from '../store/cleanup-store';
import { batchValueBytes, type CleanupWriter, type FailedDelete } from './cleanup-writer';
import { countBelow, deleteBytes, findChange, type PlannedChild, type ReadItem } from './planned-children';
import { endPartial, restoreChild } from './restore-child';

/**
 * Deletes a child that does not fit into one transaction. All its znodes are checked and saved first. The last transaction
 * has those that could not be restored, so at any earlier point the child can be made whole again. The child is saved
 * apart from the journal, which does not keep the values of large jobs.
 */

const partZnodes = 1_000;
/** Locks and flags are usually near the top. These znodes are checked before every transaction, and deleted last. */
const topZnodesMax = 200;
/** No znode has this version, so a delete with it only tests the permission. */
const impossibleVersion = -2;

const depthOf = ({ path }: JobItem): number => path.split('/').length;

/** An upper bound for the request that creates the znode again. */
const createBytes = (path: string, acl: readonly Acl[], value: Uint8Array | null): number =>
  64 + Buffer.byteLength(path + JSON.stringify(acl)) + (value?.byteLength ?? 0);

class LargeChild {
  private top: JobItem[] = [];
  /** The paths for the last transaction. It has the ancestors of each. */
  private readonly last = new Set<string>();
  private lastBytes = 0;
  /** The parents whose ACLs appear to deny these operations to the console. */
  private readonly denying = { CREATE: new Set<string>(), DELETE: new Set<string>() };

  constructor(
    private readonly writer: CleanupWriter,
    private readonly child: PlannedChild,
    private readonly identities: readonly AclIdentity[],
    private readonly limits: { readonly transaction: number; readonly request: number },
  ) {}

  /** Returns why the child must stay, or null once it is deleted. */
  async delete(): Promise<Skip | null> {
    const { writer, child, limits } = this;
    const obstacle = await this.checkAndSave();
    if (obstacle !== null) return obstacle;
    this.top = this.top.filter(({ path }) => this.keepForLast(path));
    const lastSeqs: number[] = [];
    let part = { seqs: [] as number[], bytes: 0, valueBytes: 0 };
    for (let from = 0; from < child.seqs.length; from += partZnodes) {
      for (const { seq, path, args } of writer.store.items(child.seqs.slice(from, from + partZnodes))) {
        if (this.last.has(path)) {
          lastSeqs.push(seq);
          continue;
        }
        const bytes = deleteBytes(writer.cluster.chroot, path);
        const isFull = part.seqs.length >= partZnodes || part.valueBytes >= batchValueBytes;
        if (isFull || part.bytes + bytes > limits.transaction) {
          const skip = await this.deletePart(part.seqs, this.top);
          if (skip !== null) return skip;
          part = { seqs: [], bytes: 0, valueBytes: 0 };
        }
        part.seqs.push(seq);
        part.bytes += bytes;
        part.valueBytes += args.reads ?? 0;
      }
    }
    return (await this.deletePart(part.seqs, this.top)) ?? this.deletePart(lastSeqs, []);
  }

  private get stop(): Skip | null {
    return this.writer.context.cancelled() ? { why: 'stopped', znode: this.child.path } : null;
  }

  private async checkAndSave(): Promise<Skip | null> {
    const { writer, child } = this;
    this.denying.DELETE.add(parentPath(child.path));
    for await (const reads of writer.batches(child.seqs.toReversed(), 'values')) {
      const skip = findChange(child, reads) ?? this.stop;
      if (skip !== null) return skip;
      const saved: SavedZnode[] = [];
      for (const read of reads) {
        const { item } = read;
        if (this.denying.DELETE.delete(parentPath(item.path)) && (await this.isDenied(item)))
          return this.fail({ item, code: 'NOAUTH' });
        const znode = this.savedOf(read);
        if (znode !== null) saved.push(znode);
        else if (!this.keepForLast(item.path)) return { why: 'notRestorable', znode: item.path };
      }
      writer.store.save(saved);
      const candidates = [...this.top, ...reads.map(({ item }) => item)];
      const rank = (item: JobItem): number => 2 * depthOf(item) + (child.below.has(item.path) ? 0 : 1);
      this.top = candidates.sort((one, other) => rank(one) - rank(other)).slice(0, topZnodesMax);
    }
    return null;
  }

  /** Returns null if the znode could not be restored. Call this for parents first. */
  private savedOf({ item: { seq, path, args }, now }: ReadItem): SavedZnode | null {
    if (now === null) return null;
    const { stat, data, acl } = now;
    if (this.child.below.has(path))
      for (const permission of ['CREATE', 'DELETE'] as const)
        if (!aclMayGrant(acl, permission, this.identities)) this.denying[permission].add(path);
    if (stat === null || data === 'noAuth' || acl === null || hiddenDigest(acl) !== null) return null;
    if (this.denying.CREATE.has(parentPath(path))) return null;
    if (createBytes(this.writer.cluster.chroot + path, acl, data) > this.limits.request) return null;
    const counter = nextSequence(stat);
    const distance = counter - (args.numChildren ?? stat.numChildren);
    const mayAdvance = (['CREATE', 'DELETE'] as const).every((one) => aclMayGrant(acl, one, this.identities));
    if (distance > (mayAdvance ? counterLimits.optional.each : 0)) return null;
    return { seq, data: data === null ? null : Buffer.from(data), acl: aclView(acl), counter };
  }

  /** Moves a znode and its ancestors to the last transaction. Returns false if they do not fit. */
  private keepForLast(path: string): boolean {
    const added: string[] = [];
    for (let at = path; at.length >= this.child.path.length && !this.last.has(at); at = parentPath(at))
      added.push(at);
    const bytes = added.reduce(
      (sum, at) => sum + deleteBytes(this.writer.cluster.chroot, at),
      this.lastBytes,
    );
    if (bytes > this.limits.transaction) return false;
    this.lastBytes = bytes;
    for (const at of added) this.last.add(at);
    return true;
  }

  /** A refusal that is found only later would mean deleting and restoring for nothing. */
  private async isDenied({ path }: JobItem): Promise<boolean> {
    const { value } = await this.writer.synced((client) =>
      client.tryMulti([{ op: 'delete', path, version: impossibleVersion }]),
    );
    return failureOf(value)?.name === 'NOAUTH';
  }

  private async deletePart(seqs: readonly number[], alsoChecked: readonly JobItem[]): Promise<Skip | null> {
    const { writer, child } = this;
    if (this.stop !== null) return this.stop;
    const others = await writer.read(
      alsoChecked.map(({ seq }) => seq),
      'stats',
    );
    const reads = await writer.read(seqs, 'deletes');
    const change = findChange(child, [...reads, ...others]);
    if (change !== null) return change;
    const refusal = await writer.send(reads);
    // Members may just have deleted an empty container, which is not a change.
    if (refusal?.code === 'NONODE') return this.deletePart(seqs, alsoChecked);
    if (refusal !== null) return findChange(child, await writer.read(seqs, 'stats')) ?? this.fail(refusal);
    for (const { item } of reads) countBelow(child, item.path, -1);
    return null;
  }

  private fail({ item, code }: FailedDelete): Skip {
    const { store, context } = this.writer;
    const skip = { why: 'failed', znode: item.path } as const;
    const partial = { ...store.progress.partial!, skip };
    store.update({ partial }, [{ seqs: [item.seq], state: 'failed', reason: failureForCode(code) }]);
    meter().jobItems(context.job.cluster, 0, 1);
    return skip;
  }
}

/** Also continues a child whose deletion was interrupted. */
export async function deleteLargeChild(writer: CleanupWriter, child: PlannedChild): Promise<void> {
  const { store, cluster } = writer;
  const { path, seqs } = child;
  if (store.progress.partial === null)
    store.update({ partial: { path, first: seqs[0]!, last: seqs.at(-1)!, skip: null, restored: 0 } });
  const identities = await writer.synced((client) => identitiesOf(cluster, client));
  const limits = {
    transaction: await writer.transactionBytes(),
    request: (await requestLimit(cluster)).bytes,
  };
  const skip = await new LargeChild(writer, child, identities, limits).delete();
  await (skip === null ? endPartial(store) : restoreChild(writer, skip));
}
