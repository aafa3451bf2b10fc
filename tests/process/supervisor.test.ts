import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type BundledMember, ensembleMembers } from '@/lib/config/bundled';
import { startBundledEnsemble } from '@/lib/launch/bundled-ensemble';
import type { BundledServers } from '@/lib/launch/bundled-server';
import { serverCommand } from '@/lib/launch/server-process';
import { fourLetter } from '../support/four-letter';
import { apacheCommand, type MemberKind, root, startMember } from '../support/member';
import { ensemblePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { Writer } from '../support/writer';

/**
 * The supervisor of `npm start` with real servers. Its config files work for both Apache's server and ours, a member
 * that dies is restarted, and a standalone server's data is preserved when its folder is upgraded to an ensemble.
 */

let data: string;
let reported: string[];
let running: BundledServers | null;
beforeEach(async () => {
  data = await tempDir('supervisor');
  reported = [];
  running = null;
});
afterEach(async () => {
  await running?.stop();
  await removeDir(data);
});

const commands = {
  apache: (configFile: string) => apacheCommand(configFile),
  zoodeck: (configFile: string) => serverCommand(root, configFile),
} satisfies Record<MemberKind, (configFile: string) => [string, ...string[]]>;

async function start(
  kind: MemberKind,
  command: (configFile: string) => [string, ...string[]] = commands[kind],
): Promise<readonly BundledMember[]> {
  const serverPort = await ensemblePorts();
  const members = ensembleMembers({ kind: 'ensemble', serverPort, peerPort: serverPort + 7 });
  running = await startBundledEnsemble({
    root,
    dataDir: data,
    members,
    command,
    printLine: (line) => reported.push(line),
    signal: new AbortController().signal,
  });
  return members;
}

async function modeOf(member: BundledMember): Promise<string | undefined> {
  const answer = await fourLetter(member.clientPort, 'srvr', 2_000);
  return /^Mode: (\S+)/m.exec(answer)?.[1];
}

/** Finds a member's process by its command line, so that the tests can kill it as an operator might by accident. */
async function pidOf(member: BundledMember): Promise<number> {
  const configFile = path.join(data, member.name, 'zoo.cfg');
  for (const pid of (await readdir('/proc')).filter((name) => /^\d+$/.test(name))) {
    const line = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');
    if (line.split('\0').includes(configFile)) return Number(pid);
  }
  throw new Error(`no process serves ${configFile}`);
}

const kinds: readonly MemberKind[] = ['apache', 'zoodeck'];
describe.each(kinds)('an ensemble of %s', (kind) => {
  test('has one leader, two followers and an observer; a killed leader is reported and restarted', async () => {
    const members = await start(kind);
    const modes = await Promise.all(members.map(modeOf));
    expect(modes.toSorted()).toEqual(['follower', 'follower', 'leader', 'observer']);
    expect(modes[3]).toBe('observer');
    expect(reported).toHaveLength(5);
    const leader = members[modes.indexOf('leader')]!;
    await new Writer(members[3]!.clientPort).create('/before', 'x');
    process.kill(await pidOf(leader), 'SIGKILL');
    await until(
      'it is reported',
      () =>
        reported.some((line) =>
          line.startsWith(`Member ${leader.name} stopped (signal SIGKILL) and is started again in 1 s`),
        ) || undefined,
    );
    await until(
      'another leads and it follows',
      async () => {
        const now = await Promise.all(members.map(modeOf));
        return now[members.indexOf(leader)] === 'follower' && now.includes('leader') ? true : undefined;
      },
      60_000,
    );
    expect(await new Writer(leader.clientPort).data('/before')).toMatchObject({ text: 'x' });
    await running!.stop();
    await Promise.all(members.map((member) => expect(modeOf(member)).rejects.toThrow()));
  });

  test('reports a member that was stopped externally, and does not restart it', async () => {
    const members = await start(kind);
    const zk2 = members[1]!;
    const pidFile = path.join(data, 'zk2', 'zookeeper_server.pid');
    const pid = Number(await readFile(pidFile, 'utf8'));
    expect(pid).toBe(await pidOf(zk2));
    process.kill(pid, 'SIGTERM');
    await until(
      'it is reported',
      () => reported.some((line) => line.startsWith('Member zk2 was stopped externally')) || undefined,
    );
    expect(existsSync(pidFile)).toBe(false);
    await running!.stop();
    await expect(pidOf(zk2)).rejects.toThrow('no process');
  });

  test("keeps a standalone server's data, whichever members form the first majority", async () => {
    const single = await startMember('zoodeck', { dataDir: path.join(data, 'server', 'data') });
    const writer = new Writer(single.port);
    for (let index = 0; index < 20; index += 1) await writer.create(`/kept-${index}`, String(index));
    await single.stop();
    // zk1 starts last: the others form a majority without it.
    const late = path.join(data, 'late');
    const held = (configFile: string) =>
      configFile.includes('zk1')
        ? ([
            'sh',
            '-c',
            `while [ ! -e ${late} ]; do sleep 0.1; done; exec "$0" "$@"`,
            ...commands[kind](configFile),
          ] as [string, ...string[]])
        : commands[kind](configFile);
    const starting = start(kind, held);
    await until(
      'the others serve',
      () => reported.filter((line) => / serves on /.test(line)).length === 3 || undefined,
      60_000,
    );
    await writeFile(late, '');
    const members = await starting;
    expect(reported).toContainEqual(
      expect.stringContaining("The single server's data is now the ensemble's"),
    );
    for (const member of members) {
      const reader = new Writer(member.clientPort);
      expect(await reader.data('/kept-19')).toMatchObject({ text: '19' });
      await reader.create(`/written-at-${member.name}`);
    }
    const epoch = await readFile(path.join(data, 'zk1', 'version-2', 'currentEpoch'), 'utf8');
    expect(epoch.trim()).toBe('1');
  });
});

describe('a member that cannot start', () => {
  const failing =
    (names: readonly string[]) =>
    (configFile: string): [string, ...string[]] =>
      names.some((name) => configFile.includes(name))
        ? ['sh', '-c', 'echo the disk is gone; exit 3']
        : commands.apache(configFile);

  test('is reported and retried while the majority serves', async () => {
    await start('apache', failing(['zk2']));
    expect(reported).toContain('Member zk2 stopped (code 3) and is started again in 1 s: the disk is gone');
    await until(
      'it is tried again',
      () => reported.some((line) => line.includes('is started again in 2 s')) || undefined,
    );
  });

  test('fails the start with one line if no majority remains, and leaves nothing running', async () => {
    await expect(start('apache', failing(['zk2', 'zk3']))).rejects.toThrow(
      /^Member zk[23] stopped while starting \(code 3\): the disk is gone$/,
    );
    const [zk1] = ensembleMembers({ kind: 'ensemble', serverPort: 1, peerPort: 8 });
    await expect(pidOf(zk1!)).rejects.toThrow('no process');
  });
});

test('rejects a user-written zoo.cfg with another client port in a one-line error', async () => {
  await mkdir(path.join(data, 'zk2'), { recursive: true });
  await writeFile(path.join(data, 'zk2', 'zoo.cfg'), 'clientPort=1\n');
  await expect(start('apache')).rejects.toThrow(
    /zk2\/zoo\.cfg was not written by Zoodeck and has no line clientPort=/,
  );
  expect(existsSync(path.join(data, 'zk1', 'zoo.cfg'))).toBe(true);
});
