import { createHash } from 'node:crypto';
import { aclView } from '@/lib/protocol/acl';
import { nodeKindOf } from '@/lib/protocol/owners';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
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
  readonly nodes: AsyncIterable<readonly WalkedZnode[]>;
  /** Describes a failure while reading, for the last line of the file. If this is absent, the error is thrown. */
  readonly describeFailure?: (error: unknown) => string;
}

/** Returns the path relative to the root, which is empty for the root itself. */
export function pathBelow(path: string, root: string): string {
  return root === '/' ? (path === '/' ? '' : path) : path.slice(root.length);
}

/** Returns the fields for a znode's kind. A plain persistent znode has none. */
export function kindFields(stat: WalkedZnode['stat']): Pick<BackupNode, 'ephemeral' | 'container' | 'ttlMs'> {
  const kind = nodeKindOf(stat?.ephemeralOwner ?? 0n);
  if (kind.kind === 'ttl') return { ttlMs: kind.ttlMs };
  return kind.kind === 'persistent' ? {} : { [kind.kind]: true };
}

function nodeOf({ path, stat, data, acl }: WalkedZnode, root: string): BackupNode {
  return {
    path: pathBelow(path, root),
    data: data === null ? null : data.toString('base64'),
    acl: acl === null || acl.length === 0 ? null : aclView(acl),
    ...kindFields(stat),
    ...(stat !== null && { version: stat.version, cversion: stat.cversion, mtime: Number(stat.mtime) }),
  };
}

/** Streams the uncompressed text of a backup, and updates `progress`. */
export async function* backupText(source: BackupSource, progress: BackupProgress): AsyncGenerator<string> {
  const { cluster, root } = source;
  const hash = createHash('sha256');
  const line = (record: object): string => {
    const text = `${JSON.stringify(record)}\n`;
    hash.update(text);
    return text;
  };
  yield line({ format: 'zoodeck', version: backupVersion, cluster, root, at: new Date().toISOString() });
  const counts = () => ({ nodes: progress.nodes, unread: progress.unread });
  try {
    for await (const nodes of source.nodes) {
      for (const { readable, data } of nodes) {
        progress[readable ? 'nodes' : 'unread'] += 1;
        progress.bytes += data?.byteLength ?? 0;
      }
      let part = '';
      for (const node of nodes) {
        part += line(node.readable ? nodeOf(node, root) : { path: pathBelow(node.path, root), unread: true });
        if (part.length < partChars) continue;
        yield part;
        part = '';
      }
      if (part !== '') yield part;
    }
  } catch (error) {
    if (source.describeFailure === undefined) throw error;
    yield `${JSON.stringify({ end: false, ...counts(), why: source.describeFailure(error) })}\n`;
    return;
  }
  yield `${JSON.stringify({ end: true, ...counts(), sha256: hash.digest('hex') })}\n`;
}
