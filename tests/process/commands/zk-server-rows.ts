import fs from 'node:fs';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { fourLetter } from '../../support/four-letter';
import { root, zooCfg } from '../../support/member';
import { freePorts } from '../../support/ports';
import { until } from '../../support/wait';
import type { Row, Scene } from './scene';

export const servesAt = (port: number): Promise<boolean> =>
  fourLetter(port, 'srvr', 2_000).then(
    (answer) => answer.includes('Mode: '),
    () => false,
  );

const pidIn = (dataDir: string) => fs.readFileSync(path.join(dataDir, 'zookeeper_server.pid'), 'utf8');

function stopsAtEnd(scene: Scene, config = scene.config): void {
  onTestFinished(async () => void (await scene.succeeds('zkServer', 'stop', config)));
}

/** Beside a running server, the start fails, and that server is the subject. */
async function started(scene: Scene): Promise<string | null> {
  stopsAtEnd(scene);
  return (await scene.succeeds('zkServer', 'start', scene.config)) ? pidIn(scene.dataDir) : null;
}

/** Three members with stock settings. Each one's folder is named after its address. */
async function startEnsemble(scene: Scene): Promise<string[]> {
  const ports = await freePorts(9);
  const lines = Object.fromEntries(
    [0, 1, 2].map((at) => [`server.${at + 1}`, `127.0.0.1:${ports[at + 3]}:${ports[at + 6]}`]),
  );
  const members = ports.slice(0, 3).map((port) => `127.0.0.1:${port}`);
  for (const [at, member] of members.entries()) {
    const dataDir = path.join(scene.home, member);
    const own = { dataDir, clientPort: ports[at]!, clientPortAddress: '127.0.0.1' };
    fs.mkdirSync(dataDir);
    fs.writeFileSync(`${dataDir}/myid`, `${at + 1}`);
    fs.writeFileSync(
      `${dataDir}/zoo.cfg`,
      zooCfg({ tickTime: 500, initLimit: 20, syncLimit: 60, ...own, ...lines }),
    );
    stopsAtEnd(scene, `${dataDir}/zoo.cfg`);
    await scene.run('zkServer', 'start', `${dataDir}/zoo.cfg`);
  }
  for (const port of ports.slice(0, 3))
    await until('it serves', async () => (await servesAt(port)) || undefined);
  return members;
}

export const zkServerRows: Row[] = [
  { name: 'zkServer version', stage: () => ({ words: ['zkServer', 'version'] }) },
  { name: 'zkServer print-cmd', stage: ({ config }) => ({ words: ['zkServer', 'print-cmd', config] }) },
  {
    name: 'zkServer start',
    beside: 'refuses',
    stage(scene) {
      stopsAtEnd(scene);
      return { words: ['zkServer', 'start', scene.config], isDone: () => servesAt(scene.port) };
    },
  },
  {
    name: 'zkServer start-foreground',
    beside: 'refuses',
    stage: ({ config, port }) => ({
      words: ['zkServer', 'start-foreground', config],
      serves: () => servesAt(port),
    }),
  },
  {
    name: 'zkServer status',
    async stage(scene) {
      await started(scene);
      return { words: ['zkServer', 'status', scene.config] };
    },
  },
  {
    name: 'zkServer stop',
    beside: 'stops',
    async stage(scene) {
      await started(scene);
      return { words: ['zkServer', 'stop', scene.config], isDone: async () => !(await servesAt(scene.port)) };
    },
  },
  {
    name: 'zkServer restart',
    beside: 'stops',
    async stage(scene) {
      const pid = await started(scene);
      const isDone = async () => (await servesAt(scene.port)) && pidIn(scene.dataDir) !== pid;
      // Apache's name goes through more shell code.
      return { words: ['zkServer.sh', 'restart', scene.config], isDone };
    },
  },
];

export const zkRollingRows: Row[] = [
  {
    name: 'zkRolling',
    async stage(scene) {
      const members = await startEnsemble(scene);
      const pids = () => members.map((member) => pidIn(path.join(scene.home, member)));
      const before = pids();
      const call = (verb: string) =>
        `"${root}/server/bin/zkServer" ${verb} "${scene.home}/$ZK_MEMBER/zoo.cfg" 2>/dev/null`;
      const command = `${call('stop')} && echo stopped && echo starting >&2 && ${call('start')}`;
      return {
        words: ['zkRolling', '--connect', members.join(','), '--exec', command],
        isDone: () => pids().every((pid) => !before.includes(pid)),
      };
    },
  },
];
