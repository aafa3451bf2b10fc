import { expect, test } from 'vitest';
import { networkTypeOf } from '@/lib/launch/network-folder';

const linux = String.raw`/dev/vda / ext4 rw,relatime 0 0
systemd-1 /srv autofs rw 0 0
files:/export /srv nfs4 rw,vers=4.2 0 0
/dev/vdb /srv/local xfs rw 0 0
//files/team /mnt/team\040share cifs rw 0 0
`;
const macOs = `/dev/disk3s1s1 on / (apfs, sealed, local, read-only, journaled)
//ann@files/team on /Volumes/team share (smbfs, nodev, nosuid, mounted by ann)
`;

test.each([
  ['/var/lib/zoodeck', null, linux],
  ['/srv', 'nfs4', linux],
  ['/srv/zoodeck', 'nfs4', linux],
  ['/srv2/zoodeck', null, linux],
  ['/srv/local/zoodeck', null, linux],
  ['/mnt/team share/zoodeck', 'cifs', linux],
  ['/Users/ann/zoodeck', null, macOs],
  ['/Volumes/team share/zoodeck', 'smbfs', macOs],
  [String.raw`C:\zoodeck`, null, ''],
  [String.raw`\\files\team\zoodeck`, 'a network share', ''],
])('the network file system of %s is %s', (folder, type, table) => {
  expect(networkTypeOf(folder, table)).toBe(type);
});
