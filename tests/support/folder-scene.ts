import fs from 'node:fs';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { startChild, type Child, type ChildOptions } from './child';
import { connectTo } from './connect';
import { fourLetter } from './four-letter';
import { root, zooCfg } from './member';
import { freePort } from './ports';
import { removeDir, tempDir } from './temp';
import { until } from './wait';

/** A folder with a zoo.cfg, for tests that start servers and commands in unusual ways. Each test gets its own. */

export type Words = readonly [string, ...string[]];

export const tool = (name: string, ...args: string[]): Words => [
  path.join(root, 'server/bin', name),
  ...args,
];

/** These need root. A shell stays the container's first process, which would ignore signals. */
export const inContainer = (words: Words): Words => [
  'unshare',
  '--pid',
  '--mount-proc',
  '--kill-child',
  'sh',
  '-c',
  '"$@"; exit',
  'sh',
  ...words,
];
export const withoutProc = (words: Words): Words => [
  'unshare',
  '--mount',
  'sh',
  '-c',
  'mount -t tmpfs none /proc && exec "$@"',
  'sh',
  ...words,
];
export const asUser = (uid: number, words: Words): Words => [
  'setpriv',
  `--reuid=${uid}`,
  `--regid=${uid}`,
  '--clear-groups',
  ...words,
];

export async function run([program, ...args]: Words, options: ChildOptions = {}) {
  const child = startChild(program, args, { cwd: '/', ...options });
  return { code: await child.exited, output: child.output() };
}

export async function folderScene() {
  const home = fs.realpathSync(await tempDir('folder'));
  fs.chmodSync(home, 0o777);
  const port = await freePort();
  const children: Child[] = [];
  onTestFinished(async () => {
    for (const child of children) await child.kill();
    await removeDir(home);
  });
  const at = (name: string): string => path.join(home, name);
  const configure = (name: string, lines: Readonly<Record<string, string | number>> = {}): string => {
    const usual = { tickTime: 2000, clientPort: port, clientPortAddress: '127.0.0.1', preAllocSize: 64 };
    fs.writeFileSync(
      at(name),
      zooCfg({ dataDir: at('data'), 'admin.enableServer': false, ...usual, ...lines }),
    );
    return at(name);
  };
  const isServing = async (): Promise<boolean> =>
    (await fourLetter(port, 'srvr').catch(() => '')).includes('Mode: ');
  const begin = ([program, ...args]: Words): Child => {
    children.push(startChild(program, args, { cwd: home }));
    return children.at(-1)!;
  };
  return {
    home,
    port,
    at,
    configure,
    config: configure('zoo.cfg'),
    isServing,
    begin,
    /** Runs a server in `home`, and waits until it serves at `port`. */
    async serve(words: Words): Promise<Child> {
      const child = begin(words);
      await until('the server serves', async () => !child.running() || (await isServing()) || undefined);
      if (!child.running()) throw new Error(`the server did not start:\n${child.output()}`);
      return child;
    },
    /** Makes the server open its log. */
    async write(): Promise<void> {
      const client = connectTo(port);
      await client.create('/n', null, openAcl, 'persistentSequential').finally(() => client.close());
    },
  };
}
