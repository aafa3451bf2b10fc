// Saves the classes that a member of each of Apache's releases loads. JVMs that map them need a third less time to start.
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from './connect';
import { fourLetter } from './four-letter';
import { apacheReleases, classArchiveOf, startMember } from './member';
import { freePorts } from './ports';

async function saveClasses(release: (typeof apacheReleases)[number]): Promise<void> {
  const archive = classArchiveOf(release)!;
  const dataDir = `${archive}.data`;
  await mkdir(dataDir, { recursive: true });
  await writeFile(path.join(dataDir, 'myid'), '1\n');
  const [quorum, election] = await freePorts(2);
  const member = await startMember(release, {
    dataDir,
    admin: true,
    flags: [`-XX:ArchiveClassesAtExit=${archive}`],
    config: {
      standaloneEnabled: false,
      initLimit: 10,
      syncLimit: 5,
      'server.1': `127.0.0.1:${quorum}:${election}`,
    },
  });
  const client = connectTo(member.port);
  await client.create('/used', null, openAcl, 'ephemeral');
  await client.getChildren('/');
  await client.close();
  await fourLetter(member.port, 'mntr');
  await member.child.stop(120_000);
  await member.stop();
}

await Promise.all(apacheReleases.map(saveClasses));
