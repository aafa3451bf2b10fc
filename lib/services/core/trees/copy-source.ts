import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import type { TreeSource } from '@/lib/data/subtree/source';
import type { TreeReader } from '@/lib/data/subtree/walk';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { fromChroot } from '../clusters/chroot';
import { clusterSession } from '../clusters/sessions';
import { CopyAccess } from './copy-access';
import { CopyLink } from './copy-link';
import { childrenOf, walkCopy } from './copy-walk';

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
