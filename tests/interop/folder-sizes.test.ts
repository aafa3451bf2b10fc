import path from 'node:path';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { systemDisk } from '@/server/storage/disk';
import { folderBytes } from '@/server/storage/folder-sizes';
import { connectTo } from '../support/connect';
import { fourLetter } from '../support/four-letter';
import { type ServerKind, startMember, useNewestApache } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

useNewestApache();

/** ZooKeeper 3.8.0 to 3.8.3 swap the two sizes (ZOOKEEPER-4730). */
const exchanging: ServerKind = 'apache 3.8.0';

test.each<ServerKind>([exchanging, 'apache', 'zoodeck'])(
  '%s reports the sizes of separate snapshot and log folders',
  async (kind) => {
    const home = await tempDir('sizes');
    const dataDir = path.join(home, 'data');
    const dataLogDir = path.join(home, 'log');
    const member = await startMember(kind, { dataDir, config: { dataLogDir } });
    const client = connectTo(member.port);
    try {
      await client.create('/logged', Buffer.alloc(1_000), openAcl, 'persistent');
      const sizes = await Promise.all(
        [dataDir, dataLogDir].map((folder) => folderBytes(systemDisk, path.join(folder, 'version-2'))),
      );
      expect(sizes[1]).toBeGreaterThan(sizes[0]!);
      const [first, second] = kind === exchanging ? sizes.reverse() : sizes;
      expect(await fourLetter(member.port, 'dirs')).toBe(`datadir_size: ${first}\nlogdir_size: ${second}\n`);
      expect(await fourLetter(member.port, 'conf')).toContain(
        `dataDir=${dataDir}/version-2\ndataDirSize=${first}\ndataLogDir=${dataLogDir}/version-2\ndataLogSize=${second}\n`,
      );
    } finally {
      client.close();
      await member.stop();
      await removeDir(home);
    }
  },
);
