import { execFileSync } from 'node:child_process';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { openAcl } from '@/lib/protocol/data';
import { MemberNetwork } from '../../../../../faults/network';
import { type EnsembleMember, MixedEnsemble } from '../../../../../support/ensemble-members';
import { root, type ServerKind } from '../../../../../support/member';
import { mountSmallDisk, type SmallDisk } from '../../../../../support/small-disk';
import { removeDir, tempDir } from '../../../../../support/temp';
import { until } from '../../../../../support/wait';
import { type Answer, decisiveLines, type Recording, type SceneName, type Word, words } from './recording';

/**
 * `node run-record.ts 'apache 3.9'` runs each scene on three voters and an observer, and writes their responses to
 * recordings/. It needs root for network namespaces and a small disk. Member 3 leads, and member 1 has the fault.
 * `SCENES=paused,cutOff` records only these scenes again.
 *
 * To renew all recordings, pass both releases: `node run-record.ts 'apache 3.8.0' 'apache 3.9'`.
 */

const tickMs = 500;
const connectionsMax = 20;
/** Longer than syncLimit, after which the members have noticed every fault. */
const settleMs = 10 * tickMs;

function ask({ host, port }: EnsembleMember, word: Word): Promise<Answer> {
  return new Promise((resolve) => {
    let text = '';
    let isOpen = false;
    const socket = connect({ host, port }, () => ((isOpen = true), socket.write(word)));
    const end = (failure: Answer) => (socket.destroy(), resolve(text === '' ? failure : decisiveLines(text)));
    socket.setTimeout(1_500, () => end(isOpen ? 'hangs' : 'timeout'));
    socket.on('data', (chunk) => (text += String(chunk)));
    socket.on('error', ({ code }: NodeJS.ErrnoException) =>
      end(code === 'ECONNREFUSED' ? 'refused' : code === 'EHOSTUNREACH' ? 'timeout' : 'closes'),
    );
    socket.on('close', () => end('closes'));
  });
}

/** Returns the distinct responses of each member to each word. */
async function sample(ensemble: MixedEnsemble, times: number): Promise<Recording[SceneName]> {
  const one = async (member: EnsembleMember, word: Word) => {
    const found = new Map<string, Answer>();
    for (let count = 0; count < times; count += 1) {
      const answer = await ask(member, word);
      found.set(JSON.stringify(answer), answer);
    }
    return [word, [...found.values()]] as const;
  };
  const all = ensemble.members.map((member) => Promise.all(words.map((word) => one(member, word))));
  return (await Promise.all(all)).map((pairs) => Object.fromEntries(pairs) as Record<Word, Answer[]>);
}

interface Stage {
  readonly ensemble: MixedEnsemble;
  readonly network: MemberNetwork;
  readonly disk: SmallDisk;
  /** Java options for the next start of a member. */
  readonly options: string[];
  readonly sockets: Socket[];
}

async function hold({ ensemble, sockets }: Stage, count: number): Promise<void> {
  const { host, port } = ensemble.member(1);
  for (let index = 0; index < count; index += 1)
    sockets.push(connect({ host, port }).on('error', () => undefined));
}

function isolate({ network }: Stage, others: readonly number[]): void {
  for (const other of others) {
    network.lose(1, other);
    network.lose(other, 1);
  }
}

/** Restarts member 1 with an edited zoo.cfg and waits until its port is open. */
async function restartWith({ ensemble }: Stage, edit: (text: string) => string): Promise<void> {
  const member = ensemble.member(1);
  await member.kill();
  await writeFile(member.configFile, edit(await readFile(member.configFile, 'utf8')));
  member.restart();
  await until('its port is open', async () => ((await ask(member, 'srvr')) === 'refused' ? undefined : true));
}

const scenes: Record<SceneName, (stage: Stage, first: EnsembleMember) => unknown> = {
  healthy: () => undefined,
  paused: (_, first) => first.suspend(),
  cutOff: (stage) => isolate(stage, [2, 3, 4]),
  hostOff: (stage) => isolate(stage, [0, 2, 3, 4]),
  connectionLimit: (stage) => hold(stage, connectionsMax),
  openFiles: (_, { pid }) => execFileSync('prlimit', [`--pid=${pid}`, '--nofile=3:3']),
  stopped: (_, first) => first.kill(),
  srvrOnly: (stage) => restartWith(stage, (text) => text.replace('whitelist=*', 'whitelist=srvr')),
  readOnly: async (stage, first) => {
    stage.options.push('-Dreadonlymode.enabled=true');
    await restartWith(stage, (text) => text);
    await first.serving();
    isolate(stage, [2, 3, 4]);
    await until('it is read-only', async () => (await first.role()) === 'read-only' || undefined);
  },
  standalone: (stage) => restartWith(stage, (text) => text.replace(/^server\..*\n/gm, '')),
  foreignData: async (stage, first) => {
    await first.kill();
    for (const name of ['acceptedEpoch', 'currentEpoch'])
      await writeFile(path.join(first.dataDir, 'version-2', name), '9');
    await restartWith(stage, (text) => text);
  },
  diskFull: async ({ ensemble, disk }, first) => {
    const client = ensemble.client([3]);
    await client.create('/filler', null, openAcl, 'persistent');
    disk.fill();
    while ((await first.role()) !== null) await client.setData('/filler', Buffer.alloc(100_000), -1);
  },
  majorityStopped: ({ ensemble }) => Promise.all([1, 2].map((id) => ensemble.member(id).kill())),
};

/** After these scenes, member 1 does not need to be wiped and restarted. */
const harmless: readonly SceneName[] = ['healthy', 'paused', 'cutOff', 'hostOff', 'connectionLimit'];

/** Each of these builds on the one before. */
const last: readonly SceneName[] = ['diskFull', 'majorityStopped'];

async function reset(stage: Stage, name: SceneName): Promise<void> {
  const first = stage.ensemble.member(1);
  stage.network.heal();
  stage.options.length = 0;
  for (const socket of stage.sockets.splice(0)) socket.destroy();
  first.resume();
  if (!harmless.includes(name)) {
    await first.kill();
    await rm(path.join(first.dataDir, 'version-2'), { recursive: true });
    await first.start();
  }
  await stage.ensemble.allServing();
}

async function record(kind: ServerKind): Promise<void> {
  const home = await tempDir('recording');
  const disk = mountSmallDisk(path.join(home, 'data1'), 16);
  const network = new MemberNetwork(4);
  const options: string[] = [];
  const file = path.join(
    root,
    `tests/lib/services/health/diagnosis/generated/recordings/${kind.replace(' ', '-')}.json`,
  );
  const recording = JSON.parse(await readFile(file, 'utf8').catch(() => '{}')) as Partial<Recording>;
  let ensemble: MixedEnsemble | undefined;
  try {
    ensemble = await MixedEnsemble.start({
      home,
      tickMs,
      kinds: [kind, kind, kind, kind],
      observers: [4],
      properties: ['-Dzookeeper.preAllocSize=64'],
      config: { maxClientCnxns: connectionsMax },
      hostOf: (id) => network.address(id),
      wrap: (id) => [...network.wrap(id), 'env', `JAVA_TOOL_OPTIONS=${options.join(' ')}`],
    });
    const stage: Stage = { ensemble, network, disk, options, sockets: [] };
    for (const name of (process.env.SCENES?.split(',') ?? Object.keys(scenes)) as SceneName[]) {
      console.log(kind, name);
      await scenes[name](stage, ensemble.member(1));
      await sleep(name === 'connectionLimit' || name === 'healthy' ? tickMs : settleMs);
      recording[name] = await sample(ensemble, name === 'foreignData' || name === 'diskFull' ? 60 : 1);
      if (!last.includes(name)) await reset(stage, name);
    }
  } finally {
    await ensemble?.stop();
    network.remove();
    disk.unmount();
    await removeDir(home);
    await writeFile(file, JSON.stringify(recording));
  }
}

// Each recording must remove its namespaces, even if another fails.
for (const result of await Promise.allSettled((process.argv.slice(2) as ServerKind[]).map(record)))
  if (result.status === 'rejected') throw result.reason;
