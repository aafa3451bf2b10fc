import type { ZooKeeperClient } from '@/lib/client/client';
import { replyBytesMaxDefault } from '@/lib/client/session-client';
import { Pacer } from '@/lib/data/subtree/pace';
import { walkTree, type TreeReader, type WalkedZnode } from '@/lib/data/subtree/walk';
import type { Stat } from '@/lib/protocol/data';
import type { NodeRecord } from './compare';

/** Reads a running server's tree. Not atomic: concurrent changes may appear as differences. */

export interface LiveRecord extends NodeRecord {
  /** The ACL as members show it, perhaps with hidden digests. */
  readonly shownAcl: WalkedZnode['acl'];
}

function recordOf({ path, data, acl }: WalkedZnode, stat: Stat): LiveRecord {
  // Without ADMIN the digests of an ACL are hidden.
  const isHidden = acl?.some(({ scheme, id }) => scheme === 'digest' && id.endsWith(':x')) ?? true;
  return {
    path,
    data,
    acl: isHidden ? null : acl,
    shownAcl: acl,
    czxid: stat.czxid,
    mzxid: stat.mzxid,
    pzxid: stat.pzxid,
    ctime: stat.ctime,
    mtime: stat.mtime,
    dataVersion: stat.version,
    cversion: (stat.cversion + stat.numChildren) / 2,
    aclVersion: stat.aversion,
    ephemeralOwner: stat.ephemeralOwner === 0n ? null : stat.ephemeralOwner,
  };
}

/** Yields parents before children. Calls `refused` for unreadable znodes, and skips their descendants. */
export async function* liveRecords(
  client: ZooKeeperClient,
  refused: (path: string) => void,
): AsyncGenerator<LiveRecord> {
  // The size of the walk's batches limits the load.
  const reader: TreeReader = { run: (work) => work(client), reads: new Pacer(Infinity) };
  for await (const nodes of walkTree(reader, ['/'], { data: true, acl: true }))
    for (const node of nodes) {
      if (node.readable && node.stat !== null) yield recordOf(node, node.stat);
      else if (node.isTooWide)
        throw new Error(
          `The list of the ${node.stat?.numChildren} children of ${node.path} is too large to read.`,
        );
      else if (node.stat !== null && node.stat.dataLength > replyBytesMaxDefault)
        throw new Error(
          `The value of ${node.path} has ${node.stat.dataLength} bytes, but at most ${replyBytesMaxDefault} can be read.`,
        );
      else refused(node.path);
    }
}
