import { createHash } from 'node:crypto';
import { aclView } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { nodeKindOf } from '@/lib/protocol/owners';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { pathSuffix } from '@/lib/protocol/path';
import { backupVersion, type BackupNode } from './format';

/** Text is yielded in parts of about this length. Otherwise a batch of large values would be in memory several times. */
const partChars = 262_144;

export interface BackupProgress {
  nodes: number;
  unread: number;
  /** The total size of the values. */
  bytes: number;
}

export interface BackupSource {
  readonly cluster: string;
  /** The nearest common ancestor of all roots. */
  readonly root: string;
  /** Set if all znodes are as they were after this transaction. */
  readonly zxid?: string | null;
  readonly nodes: AsyncIterable<readonly WalkedZnode[]>;
  /** Describes a failure while reading, for the last line of the file. If this is absent, the error is thrown. */
  readonly describeFailure?: (error: unknown) => string;
}

/** Returns the fields for a znode's kind. A plain persistent znode has none. */
function kindFields(stat: WalkedZnode['stat']): Pick<BackupNode, 'ephemeral' | 'container' | 'ttlMs'> {
  const kind = nodeKindOf(stat?.ephemeralOwner ?? 0n);
  if (kind.kind === 'ttl') return { ttlMs: kind.ttlMs };
  return kind.kind === 'persistent' ? {} : { [kind.kind]: true };
}

/** Returns a function that formats the ACL and the kind of a znode. It is fast for neighbours with the same ACL. */
export function aclAndKindFormatter(): (node: WalkedZnode) => string {
  let last: readonly Acl[] | null = null;
  let text = 'null';
  const isLast = (acl: readonly Acl[] | null): boolean =>
    acl === last ||
    (acl?.length === last?.length &&
      acl!.every(({ scheme, id, perms }, at) => {
        const other = last![at]!;
        return perms === other.perms && scheme === other.scheme && id === other.id;
      }));
  return ({ acl, stat }) => {
    if (!isLast(acl)) text = acl === null || acl.length === 0 ? 'null' : JSON.stringify(aclView(acl));
    last = acl;
    const kind =
      stat === null || stat.ephemeralOwner === 0n ? '' : JSON.stringify(kindFields(stat)).slice(1, -1);
    return kind === '' ? `"acl":${text}` : `"acl":${text},${kind}`;
  };
}

/** Builds the JSON by hand, which is several times faster than `JSON.stringify` of an object. */
function lineOf(node: WalkedZnode, root: string, aclAndKindOf: (node: WalkedZnode) => string): string {
  const path = JSON.stringify(pathSuffix(root, node.path));
  if (!node.readable) return `{"path":${path},"unread":true}\n`;
  const { stat, data } = node;
  const value = data === null ? 'null' : `"${data.toString('base64')}"`;
  const versions =
    stat === null
      ? ''
      : `,"version":${stat.version},"cversion":${stat.cversion},"mtime":${Number(stat.mtime)}`;
  return `{"path":${path},"data":${value},${aclAndKindOf(node)}${versions}}\n`;
}

/** Streams the uncompressed text of a backup, and updates `progress`. */
export async function* backupText(source: BackupSource, progress: BackupProgress): AsyncGenerator<string> {
  const { cluster, root } = source;
  const hash = createHash('sha256');
  const hashed = (text: string): string => {
    hash.update(text);
    return text;
  };
  const at = new Date().toISOString();
  const head = {
    format: 'zoodeck',
    version: backupVersion,
    cluster,
    root,
    at,
    zxid: source.zxid ?? undefined,
  };
  yield hashed(`${JSON.stringify(head)}\n`);
  const counts = () => ({ nodes: progress.nodes, unread: progress.unread });
  const aclAndKindOf = aclAndKindFormatter();
  const slice = new TimeSlice();
  try {
    for await (const nodes of source.nodes) {
      let part = '';
      for (const node of nodes) {
        if (node.readable) progress.nodes += 1;
        else progress.unread += 1;
        progress.bytes += node.data?.byteLength ?? 0;
        part += lineOf(node, root, aclAndKindOf);
        if (part.length < partChars) continue;
        yield hashed(part);
        part = '';
        await slice.yieldIfDue();
      }
      if (part !== '') yield hashed(part);
    }
  } catch (error) {
    if (source.describeFailure === undefined) throw error;
    yield `${JSON.stringify({ end: false, ...counts(), why: source.describeFailure(error) })}\n`;
    return;
  }
  yield `${JSON.stringify({ end: true, ...counts(), sha256: hash.digest('hex') })}\n`;
}
