import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import type { TreeSource } from '@/lib/data/subtree/source';
import type { TreeReader } from '@/lib/data/subtree/walk';
import { KeeperError } from '@/lib/protocol/errors';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { fromChroot } from '../clusters/chroot';
import { clusterSession } from '../clusters/sessions';
import { CopyAccess } from './copy-access';
import { CopyLink } from './copy-link';
import { copyRows } from './copy-rows';
import { walkCopy, type CopyReading } from './copy-walk';

async function childrenOf({ cluster, link, access }: CopyReading, path: string): Promise<string[] | null> {
  let names: string[] | null = null;
  const request = { roots: [fromChroot(cluster, path)], depth: 1, hasValues: false };
  for await (const rows of copyRows(link, request, () => null)) {
    while (rows.next()) {
      if (names !== null) {
        names.push(rows.name());
        continue;
      }
      const acl = rows.acls[rows.aclIndex]!;
      const { canRead } =
        access.lookUp(acl, false) ?? (await access.ask(acl, false, { path, stat: rows.stat() }));
      if (!canRead) throw new KeeperError('NOAUTH', { path });
      names = [];
    }
  }
  return names;
}

/** Returns null unless the copy has every write that was acknowledged before this call. */
async function connect(cluster: ClusterSettings, socket: string, cancelled: () => boolean) {
  let link: CopyLink | undefined;
  try {
    const synced = await clusterSession(cluster).use().sync('/');
    link = new CopyLink(socket, cancelled);
    const opened = await link.ask({ type: 'open', zxid: formatZxid(synced.zxid) });
    if (opened.zxid !== null) return { link, zxid: parseZxid(opened.zxid)! };
  } catch {
    // The members are read instead. If they are the cause, that fails with the better error.
  }
  link?.close();
  return null;
}

/** Opens the copy that a process serves at `socket`. Returns null if it is not up to date. */
export async function openCopy(
  cluster: ClusterSettings,
  socket: string,
  reader: TreeReader,
  cancelled: () => boolean,
): Promise<TreeSource | null> {
  const opened = await connect(cluster, socket, cancelled);
  if (opened === null) return null;
  const { link, zxid } = opened;
  const reading = { cluster, link, zxid, reader, access: new CopyAccess(cluster, reader) };
  return {
    origin: { source: 'recorder', zxid: formatZxid(zxid) },
    walk: (roots, options) => walkCopy(reading, roots, options),
    children: (path) => childrenOf(reading, path),
    count: async (path) =>
      (await link.ask({ type: 'count', paths: [fromChroot(cluster, path)], isDeep: true })).count,
    close: () => link.close(),
  };
}
