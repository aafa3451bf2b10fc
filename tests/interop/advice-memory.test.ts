import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { readLog } from '@/server/storage/blocking';
import { inspect } from '@/server/tools/recover/inspect';
import { temporaryFolder } from '../server/storage/folders';
import { memberKinds, root, startMember, type Member } from '../support/member';
import { otherClient } from '../support/other-client';

/** Follows the advice of `zkData recover inspect` for a standalone server that has writes only in memory. */

const damages: Record<string, (folder: string) => void> = {
  'a changed byte'(folder) {
    const log = path.join(folder, 'log.1');
    const ends: number[] = [];
    readLog(log, (_payload, _zxid, end) => void ends.push(end), true);
    const fd = fs.openSync(log, 'r+');
    fs.writeSync(fd, '?', ends[19]! - 30);
    fs.closeSync(fd);
  },
  'deleted files'(folder) {
    for (const name of ['log.1', 'snapshot.0']) fs.rmSync(path.join(folder, name));
  },
};

async function follow(member: Member, config: string): Promise<void> {
  const cwd = temporaryFolder();
  const env = { ...process.env, PATH: `${root}/server/bin:${process.env.PATH}` };
  for (const { kind, when, commands } of (await inspect([config])).steps) {
    expect(when).toBe('always');
    if (kind === 'stop') await member.halt();
    for (const command of commands) {
      const line = command.replace('HOST:PORT', member.address);
      const { status, stdout, stderr } = spawnSync('sh', ['-c', line], { cwd, env, encoding: 'utf8' });
      expect(line.startsWith('zkData compare') ? [0, 1] : [0], line + stdout + stderr).toContain(status);
    }
    if (kind === 'install') await member.restart();
  }
}

test.for(memberKinds.flatMap((kind) => Object.keys(damages).map((damage) => [kind, damage] as const)))(
  'the steps keep every write, and revive no deleted znode (%s, %s)',
  async ([kind, damage]) => {
    const member = await startMember(kind, { config: { preAllocSize: 256 } });
    onTestFinished(() => member.stop());
    const before = otherClient(member.port);
    await before.create('/w', null, openAcl, 'persistent');
    const create = (client: typeof before) =>
      client.create('/w/n-', Buffer.from('old'), openAcl, 'persistentSequential');
    for (let count = 0; count < 100; count += 1) await create(before);
    await before.setData('/w/n-0000000002', Buffer.from('new'), -1);
    for (const name of ['n-0000000003', 'n-0000000099']) await before.delete(`/w/${name}`, -1);
    const children = (await before.getChildren('/w')).value.children.toSorted();
    await before.close();
    const config = path.join(temporaryFolder(), 'zoo.cfg');
    fs.writeFileSync(config, `dataDir=${member.dataDir}\nclientPort=${member.port}\n`);
    damages[damage]!(path.join(member.dataDir, 'version-2'));

    await follow(member, config);

    await member.kill();
    await member.restart();
    const after = otherClient(member.port);
    onTestFinished(() => after.close());
    expect((await after.getChildren('/w')).value.children.toSorted()).toEqual(children);
    expect(String((await after.getData('/w/n-0000000002')).value.data)).toBe('new');
    expect((await create(after)).value.path).toBe('/w/n-0000000100');
  },
);
