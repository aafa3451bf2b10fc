import { exposedPermission } from '@/lib/api/access-rules';
import { AccessTally } from '@/lib/api/access-tally';
import type { AccessRow } from '@/lib/api/acl-change';
import type { AclEntry } from '@/lib/api/common';
import { admitsEveryone } from '@/lib/protocol/everyone';
import type { TargetParent } from '@/lib/data/acls/new-acls';
import { aclView } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import type { ClusterClientHandle } from './cluster-client';
import type { LineOutput } from '@/lib/command/output';
import { counted } from './progress';
import { readLiveZnode } from './restore-node';
import { Tally } from './restore-plan';

/** Says who gains and who loses access through a plan, by the same rule as the console's reviews. */

type Entries = readonly AclEntry[];

/** Returns the ACL of an existing znode, which is empty if it may not be read, or null if there is no such znode. */
export type AclLookup = (path: string) => Promise<Entries | null> | Entries | null;

export const liveAcls =
  (cluster: ClusterClientHandle): AclLookup =>
  async (path) => {
    await cluster.pace.wait(2);
    const now = await cluster.run((client) => readLiveZnode(client, path));
    return now && aclView(now.acl ?? []);
  };

const cachedMax = 100_000;

const namesOf = (paths: readonly string[], count: number): string =>
  paths.join(', ') + (count > paths.length ? ` and ${count - paths.length} more` : '');

function rowText({ scheme, id, password, verb, permissions, count, paths }: AccessRow): string {
  const who = scheme === 'world' ? 'everyone' : `${scheme}:${id}${password ? ` (password ${password})` : ''}`;
  return `  ${who} ${verb} ${permissions.join(', ')}: ${namesOf(paths, count)}`;
}

export class AccessReview {
  private readonly tally = new AccessTally();
  private readonly exposed = new Tally<'READ' | 'WRITE'>();
  /** A cache of the nearest existing znode, by path. */
  private readonly found = new Map<string, TargetParent>();
  private readonly planned = new Map<string, Entries>();

  constructor(private readonly aclAt: AclLookup) {}

  /** Call this before the creates below the znode. */
  setAcl(path: string, before: readonly Acl[] | null, after: Entries): void {
    this.tally.add(path, before && aclView(before), after);
    this.planned.set(path, after);
  }

  /** Records a new znode that is more open than its source. */
  noteOpened(path: string, source: Entries, acl: Entries): void {
    this.tally.add(path, source.filter(admitsEveryone), acl.filter(admitsEveryone));
  }

  async create(path: string, acl: Entries): Promise<void> {
    if (this.found.size >= cachedMax) this.found.clear();
    const above = await this.nearest(parentPath(path));
    this.found.set(path, above);
    const permission = exposedPermission(above.acl ?? [], acl);
    if (permission !== undefined) this.exposed.add(permission, path);
  }

  /** Prints nothing if nobody's access changes. */
  print(out: LineOutput): void {
    const { count = 0, rows = [], unlisted = 0, unknown = 0, opened } = this.tally.statement() ?? {};
    if (count > 0) out.line(`Access changes for ${counted(count, 'znode')}:`);
    for (const row of rows) out.line(rowText(row));
    if (unlisted > 0) out.line(`  further identities gain or lose access on ${counted(unlisted, 'znode')}`);
    if (unknown > 0)
      out.line(
        `  others may gain or lose access on ${counted(unknown, 'znode')} whose ACL is hidden (--auth)`,
      );
    if (opened !== undefined)
      out.line(
        `Warning: everyone gains ${opened.permissions.join(', ')} on ${counted(opened.count, 'protected znode')}: ${namesOf(opened.paths.slice(0, 10), opened.count)}`,
      );
    for (const name of this.exposed.kinds())
      out.line(
        `Warning: everyone can ${name.toLowerCase()} ${counted(this.exposed.of(name), 'new znode')} below a protected parent: ${this.exposed.names(name)}`,
      );
  }

  /** Whether the znode exists before the plan. */
  async exists(path: string): Promise<boolean> {
    return (await this.nearest(path)).path === path;
  }

  /** Returns the znode, or else its nearest ancestor that exists before the plan, with its ACL after the plan. */
  async nearest(path: string): Promise<TargetParent> {
    const planned = this.planned.get(path);
    if (planned !== undefined) return { path, acl: planned };
    const known = this.found.get(path);
    if (known !== undefined) return known;
    const acl = await this.aclAt(path);
    const found = acl === null && path !== '/' ? await this.nearest(parentPath(path)) : { path, acl };
    this.found.set(path, found);
    return found;
  }
}
