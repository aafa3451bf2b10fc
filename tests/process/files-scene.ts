import fs from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { startChild, type Child } from '../support/child';
import { connectTo } from '../support/connect';
import { startInProcess, type InProcessServer } from '../support/in-process';
import { root } from '../support/member';
import { Random } from '../sim/random';
import { removeDir, tempDir } from '../support/temp';

/** Runs lines of bash with the real commands. Each test has an empty working folder, and must leave TMPDIR empty. */

let home: string;
let work: string;
let server: InProcessServer;
export let client: ZooKeeperClient;
/** `$SHARED` has what all tests of a file use. */
export const shared = (...names: string[]): string => path.join(home, ...names);
export const at = (...names: string[]): string => path.join(work, ...names);
export const namesIn = (...names: string[]): string[] => fs.readdirSync(at(...names)).sort();
export const textOf = (name: string): string => fs.readFileSync(at(name), 'utf8');

/** `$ZK` has `/app` with 300 kB of noise, `$DATA` is its stopped copy, and `$CONSOLE` is a console's data folder. */
export function filesScene(): void {
  beforeAll(async () => {
    home = await tempDir('files');
    server = await startInProcess(shared('server'), { forceSync: 'no' });
    client = connectTo(server.port);
    const random = new Random(134);
    await client.create('/app', null, openAcl, 'persistent');
    for (let index = 0; index < 300; index += 1) {
      const noise = Buffer.from(Array.from({ length: 1_000 }, () => random.int(0, 255)));
      await client.create(`/app/n${index}`, noise, openAcl, 'persistent');
    }
    fs.cpSync(shared('server'), shared('data'), {
      recursive: true,
      filter: (file) => !file.endsWith('.lock'),
    });
    fs.mkdirSync(shared('console/console'), { recursive: true });
    fs.writeFileSync(shared('console/console/note'), 'saved');
    fs.mkdirSync(shared('tmp'));
  });
  afterAll(async () => {
    client.close();
    await server.close();
    await removeDir(home);
  });
  beforeEach(async () => {
    work = await tempDir('files-work');
  });
  afterEach(async () => {
    await removeDir(at());
    expect(fs.readdirSync(shared('tmp'))).toEqual([]);
  });
}

export function startLine(line: string): Child {
  const env = {
    PATH: `${path.join(root, 'server/bin')}:${process.env.PATH}`,
    TMPDIR: shared('tmp'),
    ZK: `127.0.0.1:${server.port}`,
    SHARED: home,
    DATA: shared('data'),
    LOG: shared('data/version-2/log.1'),
    CONSOLE: shared('console'),
    INIT_CWD: undefined,
  };
  const script = `set -o pipefail; umask 022; ${line}`;
  return startChild('bash', ['-c', script], { cwd: at(), env });
}

export async function run(line: string): Promise<{ code: number | string; output: string }> {
  const child = startLine(line);
  return { code: await child.exited, output: child.output() };
}

/** Returns the output. */
export async function done(line: string): Promise<string> {
  const { code, output } = await run(line);
  expect(code, `${line}\n${output}`).toBe(0);
  return output;
}

/** The commands that write the file OUT, each with one that accepts only a complete IN. */
export const writers = [
  {
    name: 'backup',
    write: 'zkData backup /app -s $ZK --file OUT',
    check: 'zkData check-backup IN',
    mode: 0o600,
  },
  {
    name: 'compare',
    // It exits with 1, because the sides differ.
    write: '{ zkData compare $ZK/app $ZK/new --plan OUT; code=$?; (exit $((code == 1 ? 0 : 2))); }',
    check: 'zkData apply --dry-run IN | grep "^301 changes possible"',
    mode: 0o600,
  },
  {
    name: 'repair',
    write: 'zkData repair $LOG --out OUT',
    check: 'zkData log IN | grep "after 302 txns"',
    mode: 0o644,
  },
  {
    name: 'chop',
    write: 'zkData chop $LOG 0xc8 --out OUT',
    check: 'zkData log IN | grep "after 200 txns"',
    mode: 0o644,
  },
  {
    name: 'zoodeck backup',
    write: 'zoodeck backup --data $CONSOLE OUT',
    check: 'zoodeck restore --force --data restored IN && grep saved restored/console/note',
    mode: 0o600,
  },
].map(({ write, check, ...more }) => ({
  ...more,
  write: (file: string) => write.replace('OUT', file),
  check: (file: string) => check.replace('IN', file),
}));
