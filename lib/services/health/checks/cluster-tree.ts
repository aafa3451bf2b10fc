import 'server-only';
import { createHash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { fullAccess } from '@/lib/access/roles';
import type { EveryoneCan, ExpectedValue } from '@/lib/api/checks';
import type { LocalizedText } from '@/lib/base/localized-text';
import {
  type CheckedTree,
  type CheckedValue,
  type CheckVerdict,
  UnreadableError,
} from '@/lib/data/checks/tree';
import { valueMismatch } from '@/lib/data/checks/value';
import { localize } from '@/lib/i18n/localize';
import { isConnectionFault } from '@/lib/client/faults';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { Pacer } from '@/lib/data/subtree/pace';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parseOne } from '@/lib/services/core/parser-pool/parse';
import { valueFormatsOf } from '@/lib/services/tree/browse/value-formats';
import { clusterCacheKey } from '@/lib/services/core/clusters/cache-key';
import { readZnodes, readZnodeStats } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import { OpenTrees } from '@/lib/services/core/trees/open-trees';
import type { openTree } from '@/lib/services/core/trees/source';
import { isApiError } from '@/lib/api/errors';
import { currentTreeVersion, KeptResult } from '@/lib/services/core/trees/tree-version';
import { findOpenZnodes } from './open-znodes';

/** Reads a cluster for one run of a check. The Stat is read first, so the size of each list and value is known. */

const listMax = 1_000;
const readsMax = 5_000;
const valueMiBMax = 8;
const unpackedBytesMax = 2 << 20;
/** This many ACLs from the recorder's copy count as one read, so that large trees are checked less often. */
const copiedAclsPerRead = 250;

/** One rate limit for all checks and previews of a cluster. */
const paceOf = perCluster('checkPaces', () => new Pacer(1_000));

/** Caches values, so that unchanged ones are not read again. */
const valueCache = singleton(
  'checkedValues',
  () =>
    new LRUCache<string, CheckedValue>({
      maxSize: 16 << 20,
      sizeCalculation: ({ text }, key) => 200 + key.length + (text?.length ?? 0),
    }),
);

/** The resources that one run has used, in both of its clusters. */
export interface CheckUsage {
  /** Reads of the tree. */
  reads: number;
  /** These include cached values, so that the limits have the same effect in each round. */
  steps: number;
  bytes: number;
}

/** Returns the trees for some runs. Checks do not wait for a lost connection. */
export const treesForChecks = (open?: typeof openTree): OpenTrees =>
  new OpenTrees((cluster) => clusterSession(cluster).view().state !== 'connected', open);

/** Whether a run ended because its tree could not be reached, which says nothing about the check. */
export const isTreeLost = (error: unknown): boolean =>
  isConnectionFault(error) || isApiError(error, 'SCAN_INTERRUPTED');

export class ClusterTree implements CheckedTree {
  private readonly slice = new TimeSlice();
  private isLost = false;
  private readonly gate: ValueGate;
  private formats: ReturnType<typeof valueFormatsOf> | undefined;

  /** `isOther`: the cluster of `sameAs`. Its outage is a finding, but that of the check's own cluster ends the run. */
  constructor(
    private readonly cluster: ClusterSettings,
    private readonly usage: CheckUsage,
    private readonly isOther: boolean,
    private readonly trees: OpenTrees,
    /** The check's last verdict on the ACLs of its subtrees. */
    private readonly keptAcls = new KeptResult<CheckVerdict>(),
  ) {
    // All users who see the check share its result.
    this.gate = new ValueGate(cluster, { reach: fullAccess });
  }

  async stat(path: string): Promise<Stat | null> {
    this.spend(path, 0);
    return this.request(path, async (tree) => {
      const [stat = null] = await readZnodeStats(tree, [path]);
      if (stat === 'hidden') throw new KeeperError('NOAUTH', { path });
      return stat;
    });
  }

  async children(path: string, { numChildren: count }: Stat): Promise<readonly string[]> {
    if (count === 0) return [];
    if (count > listMax)
      throw this.unreadable(path, localize('checks.why.childLimit', { count, max: listMax }));
    this.spend(path, 0);
    return ((await this.request(path, (tree) => tree.children(path))) ?? []).toSorted();
  }

  async value(path: string, stat: Stat): Promise<CheckedValue | null> {
    // Otherwise, a user who can write checks could guess a secret.
    if (await this.gate.hides(path)) throw this.unreadable(path, localize('checks.why.masked'));
    this.spend(path, stat.dataLength);
    const { set, formatAt } = await (this.formats ??= valueFormatsOf(this.cluster));
    const { message, encoding } = formatAt(path);
    const keyOf = ({ mzxid, mtime, aversion }: Stat): string =>
      [clusterCacheKey(this.cluster.id), mzxid, mtime, aversion, message, encoding, path].join(' ');
    await this.slice.yieldIfDue();
    const known = valueCache().get(keyOf(stat));
    if (known !== undefined) return known;
    const answer = await this.request(path, async (tree) => {
      const [node = null] = await readZnodes(tree, [path], { data: true });
      if (node?.readable === false) throw new KeeperError('NOAUTH', { path });
      return node;
    });
    if (answer === null) return null;
    const data = answer.data ?? Buffer.alloc(0);
    const input = { data, path, message, encoding, bytesMax: unpackedBytesMax, hidesSecrets: true };
    const decoded = await parseOne('decode', set, input);
    // Null data differs from empty data.
    const hash = answer.data === null ? '' : createHash('sha256').update(data).digest('base64');
    let value: CheckedValue = { text: null, hash, exceedsLimit: true };
    if ('value' in decoded) {
      const { text, form, packings, isUndecoded, isWithheld } = decoded.value;
      const isPlain = answer.data !== null && form === encoding && packings.length === 0;
      value = { text: isUndecoded || isWithheld ? null : text, hash, isPlain };
    }
    valueCache().set(keyOf(answer.stat!), value);
    return value;
  }

  async valueMismatch(path: string, text: string, expected: ExpectedValue): Promise<LocalizedText | null> {
    if (expected.json === undefined) return valueMismatch(path, text, expected);
    const outcome = await parseOne('checkValue', null, { path, text, expected });
    if ('exceeded' in outcome) throw new UnreadableError(path, localize('checks.why.parserLimit'));
    return outcome.value;
  }

  openZnodes(roots: readonly string[], allowed: EveryoneCan): Promise<CheckVerdict> {
    const { cluster, usage } = this;
    return this.request(roots[0]!, async (tree) => {
      const { source, zxid } = tree.origin;
      const client = clusterSession(cluster).use();
      const version = zxid ?? (await currentTreeVersion(cluster, client));
      // Another session may have other permissions.
      return this.keptAcls.get([version, String(client.status.sessionId), roots, allowed], async () => {
        const verdict = await findOpenZnodes(cluster, tree, roots, allowed);
        usage.reads += Math.ceil(verdict.total / (source === 'members' ? 1 : copiedAclsPerRead));
        return verdict;
      });
    });
  }

  /** Names in the other cluster stay hidden from the check's readers. */
  private unreadable(path: string, why: LocalizedText | string): UnreadableError {
    return new UnreadableError(this.isOther ? `${this.cluster.id}:…` : path, why);
  }

  private spend(path: string, bytes: number): void {
    const { usage } = this;
    if (usage.steps >= readsMax)
      throw this.unreadable(path, localize('checks.why.readLimit', { max: readsMax }));
    if (usage.bytes + bytes > valueMiBMax << 20)
      throw this.unreadable(path, localize('checks.why.byteLimit', { max: valueMiBMax }));
    usage.steps += 1;
    usage.bytes += bytes;
  }

  private async request<T>(path: string, read: (tree: TreeSource) => Promise<T>): Promise<T> {
    const lost = (): UnreadableError => this.unreadable(path, localize('checks.why.disconnected'));
    if (this.isLost) throw lost();
    this.usage.reads += 1;
    await paceOf(this.cluster).wait(1);
    try {
      return await read(await this.trees.of(this.cluster));
    } catch (error) {
      if (isKeeperError(error, 'NOAUTH')) throw this.unreadable(path, localize('checks.why.acl'));
      if (!isTreeLost(error)) throw this.unreadable(path, (error as Error).message);
      if (!this.isOther) throw error;
      this.isLost = true;
      throw lost();
    }
  }
}
