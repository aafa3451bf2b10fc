import { execFileSync } from 'node:child_process';
import { readFileSync, realpathSync } from 'node:fs';
import path from 'node:path';

/** SQLite's write-ahead log needs shared memory and locks that network file systems do not provide reliably. */

const networkTypes =
  /^(nfs4?|cifs|smb3|smbfs|afpfs|webdav|afs|9p|ceph|lustre|gpfs|beegfs|fuse\.(sshfs|glusterfs|ceph-fuse|rclone|s3fs|gcsfuse|juicefs))$/;

interface Mount {
  readonly point: string;
  readonly type: string;
}

/** Lines of Linux's /proc/self/mounts or of macOS's `mount`. */
function mountsIn(table: string): Mount[] {
  return table.split('\n').flatMap((line) => {
    const [, point, type] = /^\S+ (\/\S*) (\S+) /.exec(line) ?? / on (\/.*) \(([^,)]+)/.exec(line) ?? [];
    if (point === undefined || type === undefined) return [];
    const plain = point.replace(/\\([0-7]{3})/g, (_, octal: string) =>
      String.fromCharCode(parseInt(octal, 8)),
    );
    return [{ point: plain, type }];
  });
}

/** Returns the mounts that contain this real path. The last one hides the others, even at the same mount point. */
export const mountsAbove = (folder: string, mountTable: string): Mount[] =>
  mountsIn(mountTable)
    .filter(({ point }) => point === '/' || `${folder}/`.startsWith(`${point}/`))
    .sort((one, other) => one.point.length - other.point.length);

/** Returns the type of the network file system at this real path, or null for a local one. */
export function networkTypeOf(folder: string, mountTable: string): string | null {
  if (folder.startsWith('\\\\')) return 'a network share';
  const type = mountsAbove(folder, mountTable).at(-1)?.type ?? '';
  return networkTypes.test(type) ? type : null;
}

export function mountTable(): string {
  if (process.platform === 'linux') return readFileSync('/proc/self/mounts', 'utf8');
  return process.platform === 'darwin'
    ? execFileSync('/sbin/mount', { encoding: 'utf8', timeout: 2_000 })
    : '';
}

/** Null for a local folder, and if the mounts cannot be read. */
export function networkFolderWarning(dataDir: string): string | null {
  let type: string | null;
  try {
    type = networkTypeOf(realpathSync.native(path.join(dataDir, 'console')), mountTable());
  } catch {
    return null;
  }
  return type === null
    ? null
    : `the data folder ${dataDir} is on a network file system (${type}), where the console's databases can be corrupted. ` +
        'Use --data with a folder on a local disk or a block device.';
}
