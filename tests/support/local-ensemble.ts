import fs from 'node:fs';
import path from 'node:path';
import { defaultConfig } from '@/server/tools/default-config';
import { startChild } from './child';
import { fourLetter } from './four-letter';
import { root } from './member';
import { freePorts } from './ports';
import { removeDir, tempDir } from './temp';
import { until } from './wait';

/** The ensemble that tutorials build on one machine: three edited copies of the generated zoo.cfg, run by zkServer. */

export interface Outcome {
  readonly code: number | string;
  readonly output: string;
}

/** A user with an empty home folder, and server/bin on the PATH. */
export interface Newcomer {
  readonly home: string;
  /** The folder of the generated zoo.cfg. */
  readonly folder: string;
  /** Runs shell commands, in the home folder by default. */
  run(commands: string, cwd?: string): Promise<Outcome>;
  /** Stops the server of each file in `folder`, and removes the home folder. */
  leave(): Promise<void>;
}

export interface LocalEnsemble {
  /** All three client addresses. */
  readonly connect: string;
  /** Stops the members, and removes their files. */
  stop(): Promise<void>;
}

const ids = [1, 2, 3] as const;
/** CI itself may run as a service or in a pod. */
const unset = [
  'XDG_DATA_HOME',
  'KUBERNETES_SERVICE_HOST',
  'INVOCATION_ID',
  'JOURNAL_STREAM',
  'NOTIFY_SOCKET',
];

export async function newcomer(): Promise<Newcomer> {
  const home = await tempDir('newcomer');
  const folder = path.join(home, '.local/share/zoodeck-server');
  const env = {
    ...Object.fromEntries(unset.map((name) => [name, undefined])),
    HOME: home,
    PATH: `${root}/server/bin:${process.env.PATH}`,
  };
  const run = async (commands: string, cwd = home): Promise<Outcome> => {
    const child = startChild('bash', ['-ec', commands], { cwd, env });
    return { code: await child.exited, output: child.output() };
  };
  const leave = async (): Promise<void> => {
    if (fs.existsSync(folder)) await run('for file in *.cfg; do zkServer stop "$file" || true; done', folder);
    await removeDir(home);
  };
  return { home, folder, run, leave };
}

/** Writes zk1.cfg to zk3.cfg beside zoo.cfg, with the data folders zk1 to zk3. It does not create those. */
export async function writeCopies({ folder }: Newcomer, clientPorts: readonly number[]): Promise<void> {
  const first = fs.readFileSync(path.join(folder, 'zoo.cfg'), 'utf8');
  const peerPorts = await freePorts(6);
  const servers = ids.map((id) => `server.${id}=127.0.0.1:${peerPorts[id - 1]}:${peerPorts[id + 2]}\n`);
  for (const id of ids) {
    const edited = first
      .replace(/^dataDir=.*/m, `dataDir=${folder}/zk${id}`)
      .replace(/^clientPort=.*/m, `clientPort=${clientPorts[id - 1]}`);
    fs.writeFileSync(path.join(folder, `zk${id}.cfg`), edited + servers.join(''));
  }
}

export async function startCopy({ run, folder }: Newcomer, id: number): Promise<void> {
  const { code, output } = await run(
    `mkdir -p zk${id}; echo ${id} > zk${id}/myid; zkServer start zk${id}.cfg`,
    folder,
  );
  if (code !== 0) throw new Error(`member ${id} did not start:\n${output}`);
}

export async function untilServing(clientPorts: readonly number[]): Promise<void> {
  for (const port of clientPorts)
    await until(`the member at port ${port} serves`, async () =>
      /^Mode: (leader|follower)$/m.test(await fourLetter(port, 'srvr')) ? true : undefined,
    );
}

/** Resolves when all three members serve. No standalone server runs before, so only `clientPorts` must be free. */
export async function startLocalEnsemble(
  clientPorts: readonly [number, number, number],
): Promise<LocalEnsemble> {
  const user = await newcomer();
  try {
    defaultConfig({
      command: 'start',
      env: { XDG_DATA_HOME: path.dirname(user.folder) },
      searched: [],
      scriptPid: '',
      hasTerminal: true,
    });
    await writeCopies(user, clientPorts);
    for (const id of ids) await startCopy(user, id);
    await untilServing(clientPorts);
  } catch (error) {
    await user.leave();
    throw error;
  }
  return { connect: clientPorts.map((port) => `127.0.0.1:${port}`).join(','), stop: user.leave };
}
