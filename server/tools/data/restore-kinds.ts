import type { BackupPart } from '@/lib/api/backups';
import type { ZooKeeperClient } from '@/lib/client/client';
import { missingPartsOf, noteParts, type BackupHead, type BackupNode } from '@/lib/data/backup/format';
import { probeCreateMode } from '@/lib/data/subtree/create-probe';
import { aclOf } from '@/lib/protocol/acl';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { createOperation, type MultiOp } from '@/lib/protocol/multi';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { missingLines } from './backup-text';
import type { ClusterClientHandle } from './cluster-client';
import type { LineOutput } from '@/lib/command/output';
import { counted } from './progress';
import { dataOf, readLiveZnode } from './restore-node';
import { Tally } from './restore-plan';

/** The containers and TTL znodes of `zkData restore`. They become persistent if the members cannot create them. */

type Mode = 'container' | 'persistentWithTtl';

const texts: Readonly<Record<Mode, readonly [noun: string, need: string]>> = {
  container: ['container', 'ZooKeeper 3.5 or later'],
  persistentWithTtl: ['TTL znode', 'extendedTypesEnabled=true'],
};

const modeOf = ({ container, ttlMs }: BackupNode): Mode | null =>
  ttlMs !== undefined ? 'persistentWithTtl' : container === true ? 'container' : null;

export class RestoredKinds {
  private readonly created = new Tally<Mode>();
  private readonly unsupported = new Set<Mode>();
  private readonly parts = new Set<BackupPart>();

  note(path: string, node: BackupNode, isCreated: boolean): void {
    const mode = modeOf(node);
    noteParts(node, this.parts);
    if (mode !== null && isCreated) this.created.add(mode, path);
  }

  /** Prints the plan. A dry run has no `cluster`, because only a failed write shows what the members support. */
  async plan(head: BackupHead, cluster: ClusterClientHandle | null, out: LineOutput): Promise<void> {
    for (const mode of this.created.kinds()) {
      const isSupported = await cluster?.run((client) => probeCreateMode(client, mode));
      if (isSupported === false) this.unsupported.add(mode);
      const [noun, need] = texts[mode];
      const outcome =
        isSupported === undefined
          ? `to create, as persistent unless the members have ${need}`
          : isSupported
            ? 'to create'
            : `to create as persistent, because the members lack ${need}`;
      out.line(`  ${counted(this.created.of(mode), noun)} ${outcome}: ${this.created.names(mode)}`);
    }
    for (const line of missingLines(missingPartsOf(head, this.parts))) out.line(`  ${line}`);
  }

  asWritten(node: BackupNode): BackupNode {
    const mode = modeOf(node);
    return mode !== null && this.unsupported.has(mode)
      ? { ...node, container: undefined, ttlMs: undefined }
      : node;
  }
}

function creationOf(path: string, node: BackupNode): MultiOp {
  const fields = { path, data: dataOf(node), acl: node.acl === null ? [...openAcl] : aclOf(node.acl) };
  if (node.ttlMs !== undefined) return createOperation(fields, { kind: 'ttl', ttlMs: node.ttlMs });
  return createOperation(fields, { kind: node.container === true ? 'container' : 'persistent' });
}

/** Members may delete a restored container or TTL znode before its first child arrives. It is then created again. */
export class ExpiringParents {
  private readonly nodes = new Map<string, BackupNode>();

  add(path: string, node: BackupNode): void {
    if (modeOf(node) !== null) this.nodes.set(path, node);
  }

  /** Forgets the znodes whose subtrees are finished. Files with these kinds are in depth-first order. */
  keepAbove(last: string): void {
    for (const path of this.nodes.keys()) if (!isWithin(last, path)) this.nodes.delete(path);
  }

  get isEmpty(): boolean {
    return this.nodes.size === 0;
  }

  /** Returns the creates of a znode's expired ancestors, topmost first. */
  private async expiredAbove(client: ZooKeeperClient, path: string): Promise<MultiOp[]> {
    const creates: MultiOp[] = [];
    for (let at = parentPath(path); at !== '/' && this.nodes.has(at); at = parentPath(at)) {
      if ((await readLiveZnode(client, at)) !== null) break;
      creates.unshift(creationOf(at, this.nodes.get(at)!));
    }
    return creates;
  }

  /** Creates a znode in one transaction with its expired ancestors, or with `createAlone` if it has none. */
  async create<Result>(
    client: ZooKeeperClient,
    path: string,
    node: BackupNode,
    createAlone: () => Promise<Result>,
  ): Promise<Result | 'created'> {
    for (let parents = await this.expiredAbove(client, path); ;) {
      try {
        if (parents.length === 0) return await createAlone();
        await client.multi([...parents, creationOf(path, node)]);
        return 'created';
      } catch (error) {
        // One more ancestor may have expired since it was read.
        const now = isKeeperError(error, 'NONODE') ? await this.expiredAbove(client, path) : parents;
        if (now.length <= parents.length) throw error;
        parents = now;
      }
    }
  }
}
