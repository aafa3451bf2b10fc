import { createHash } from 'node:crypto';
import type { BackupPart } from '@/lib/api/backups';
import { isIgnored } from '@/lib/api/ignored-paths';
import { aclView } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { nodeKindOf } from '@/lib/protocol/owners';
import { topmost } from '@/lib/data/subtree/roots';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { pathSuffix } from '@/lib/protocol/path';
import type { Fingerprints } from './anchors';
import { backupVersion, type BackupHead, type BackupNode } from './format';
import type { Quotas } from './quotas';

/** Text is yielded in parts of about this length. Otherwise a batch of large values would be in memory several times. */
const partChars = 262_144;

/** Every release recognizes a backup by a first line of less than 64 KiB. */
const headPathsBytesMax = 16_384;

export interface BackupProgress {
  nodes: number;
  /** Excluded subtrees do not count. */
  unread: number;
  /** The total size of the values. */
  bytes: number;
}

export interface BackupExtras {
  /** Whether the Stats show containers and TTL znodes. */
  readonly hasKinds: boolean;
  /** Null if they could not be read. */
  readonly quotas: Quotas | null;
  readonly fingerprints?: Fingerprints;
}

export const missingIn = ({ hasKinds, quotas }: BackupExtras): BackupPart[] => [
  ...(hasKinds ? [] : (['ttls', 'containers'] as const)),
  ...(quotas === null ? (['quotas'] as const) : []),
];

export interface SavedSubtrees {
  /** The nearest common ancestor of `paths`. */
  readonly root: string;
  readonly paths: readonly string[];
  readonly exclude?: readonly string[] | undefined;
  /** Whether some of a znode's descendants may be hidden from the reader. */
  readonly isPartial?: (path: string) => boolean;
}

/** Returns the fields of the first line that say what a file covers. Where `paths` cannot, the other lines do. */
export function scopeFields(saved: SavedSubtrees): Pick<BackupHead, 'root' | 'paths' | 'exclude'> {
  const { root, exclude = [], isPartial } = saved;
  const paths = topmost(saved.paths);
  const isListed =
    !paths.some((path) => isPartial?.(path)) && Buffer.byteLength(JSON.stringify(paths)) <= headPathsBytesMax;
  return { root, ...(isListed && { paths }), ...(exclude.length > 0 && { exclude: [...exclude] }) };
}

export interface BackupSource extends BackupExtras, SavedSubtrees {
  readonly cluster: string;
  /** Set if all znodes are as they were after this transaction. */
  readonly zxid?: string | null;
  /** Otherwise, the members' last transaction when the backup began. */
  readonly startZxid?: string | undefined;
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

/** Returns a function that formats a znode's ACL, kind, quota and `partial`. It is fast for neighbours with the same ACL. */
export function attributesFormatter(
  quotas: Quotas | null,
  isPartial: SavedSubtrees['isPartial'],
): (node: WalkedZnode) => string {
  let last: readonly Acl[] | null = null;
  let text = 'null';
  const isLast = (acl: readonly Acl[] | null): boolean =>
    acl === last ||
    (acl?.length === last?.length &&
      acl!.every(({ scheme, id, perms }, at) => {
        const other = last![at]!;
        return perms === other.perms && scheme === other.scheme && id === other.id;
      }));
  return ({ path, acl, stat }) => {
    if (!isLast(acl)) text = acl === null || acl.length === 0 ? 'null' : JSON.stringify(aclView(acl));
    last = acl;
    const kind =
      stat === null || stat.ephemeralOwner === 0n ? '' : JSON.stringify(kindFields(stat)).slice(1, -1);
    const partial = isPartial?.(path) === true ? ',"partial":true' : '';
    const fields = kind === '' ? `"acl":${text}${partial}` : `"acl":${text},${kind}${partial}`;
    const quota = quotas === null || quotas.size === 0 ? undefined : quotas.get(path);
    return quota === undefined ? fields : `${fields},"quota":${JSON.stringify(quota)}`;
  };
}

/** Builds the JSON by hand, which is several times faster than `JSON.stringify` of an object. */
function lineOf(node: WalkedZnode, root: string, attributesOf: (node: WalkedZnode) => string): string {
  const path = JSON.stringify(pathSuffix(root, node.path));
  if (!node.readable) return `{"path":${path},"unread":true}\n`;
  const { stat, data } = node;
  const value = data === null ? 'null' : `"${data.toString('base64')}"`;
  const versions =
    stat === null
      ? ''
      : `,"version":${stat.version},"cversion":${stat.cversion},"mtime":${Number(stat.mtime)}`;
  const created = stat === null || stat.version === 0 ? '' : `,"ctime":${Number(stat.ctime)}`;
  return `{"path":${path},"data":${value},${attributesOf(node)}${versions}${created}}\n`;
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
    ...scopeFields(source),
    at,
    zxid: source.zxid ?? undefined,
    startZxid: source.startZxid,
    ...source.fingerprints,
    missing: missingIn(source),
  };
  yield hashed(`${JSON.stringify(head)}\n`);
  let excluded = 0;
  const counts = () => ({ nodes: progress.nodes, unread: progress.unread + excluded });
  const attributesOf = attributesFormatter(source.quotas, source.isPartial);
  const slice = new TimeSlice();
  try {
    for await (const nodes of source.nodes) {
      let part = '';
      for (const node of nodes) {
        if (node.readable) progress.nodes += 1;
        else if (isIgnored(source.exclude, node.path)) excluded += 1;
        else progress.unread += 1;
        progress.bytes += node.data?.byteLength ?? 0;
        part += lineOf(node, root, attributesOf);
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
