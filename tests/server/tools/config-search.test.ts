import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { beginSearch, resumeSearch, type Caller, type Pause } from '@/server/tools/launch/config-search';
import { nodeCommand } from '@/server/tools/launch/node-command';
import { runToEnd } from '../../support/child';
import { root } from '../../support/project-files.ts';
import { removeDir, tempDir } from '../../support/temp';

let home: string;
let complaints: string[];
beforeEach(async () => {
  home = await tempDir('config-search');
  complaints = [];
  fs.mkdirSync(at('bin'));
});
afterEach(() => removeDir(home));

const at = (name: string): string => path.join(home, name);
const installed = (name = ''): string => `${at('bin')}/../conf${name}`;
const caller = (): Caller => ({
  binDir: at('bin'),
  hasApacheName: false,
  pid: '7',
  hasTerminal: true,
  printError: (text) => void complaints.push(text),
});
const search = (args: string[], env: Record<string, string> = {}) =>
  beginSearch(args, { XDG_DATA_HOME: home, ...env }, caller());

function touch(...names: string[]): void {
  for (const name of names) {
    fs.mkdirSync(path.dirname(at(name)), { recursive: true });
    fs.writeFileSync(at(name), '');
  }
}

test('--config wins over ZOOCFGDIR, which wins over the folder beside the command', () => {
  touch('conf/zoo.cfg', 'a/zoo.cfg', 'b/zoo.cfg', 'b/one.cfg');
  const run = (file: string) => ({ kind: 'run', words: ['stop', file] });
  expect(search(['stop'])).toEqual(run(installed('/zoo.cfg')));
  expect(search(['stop'], { ZOOCFGDIR: at('a') })).toEqual(run(at('a/zoo.cfg')));
  expect(search(['--config', at('b'), 'stop'], { ZOOCFGDIR: at('a') })).toEqual(run(at('b/zoo.cfg')));
  expect(search(['--config', at('b'), 'stop', 'one.cfg'])).toEqual(run(at('b/one.cfg')));
  expect(search(['stop'], { ZOOCFG: at('b/one.cfg') })).toEqual(run(at('b/one.cfg')));
});

test('pauses at a folder with a bash file, which can name another zoo.cfg', () => {
  touch('conf/java.env', 'conf/other.cfg');
  const pause = search(['start']) as Pause;
  expect(pause).toMatchObject({ kind: 'load', folder: installed(), envFile: installed('/java.env') });
  expect(resumeSearch(pause.progress, { ZOOCFG: at('conf/other.cfg') }, caller())).toEqual({
    kind: 'run',
    words: ['start', at('conf/other.cfg')],
  });
});

test('a port and a folder need no file, and a missing file has the exit code of its command', () => {
  const words = ['start-foreground', '2181', 'data'];
  expect(search(words)).toEqual({ kind: 'run', words });
  expect(search(['status'])).toEqual({ kind: 'fail', exitCode: 1 });
  expect(search(['start-foreground'], { KUBERNETES_SERVICE_HOST: 'a' })).toEqual({
    kind: 'fail',
    exitCode: 2,
  });
  expect(complaints).toEqual(Array(2).fill(expect.stringContaining('No zoo.cfg was found')));
  expect(fs.readdirSync(home)).toEqual(['bin']);
});

test('zkEnv.sh, which the other scripts source, chooses the same folder', async () => {
  const script = `. '${root}/server/bin/zkEnv.sh'; printf %s "$ZOOCFG"`;
  const files = fc.subarray(['conf/zoo.cfg', 'conf/one.cfg', 'conf/java.env', 'conf/zookeeper-env.sh']);
  await fc.assert(
    fc.property(files, fc.constantFrom('zoo.cfg', 'one.cfg'), async (names, ZOOCFG) => {
      fs.rmSync(at('conf'), { recursive: true, force: true });
      touch(...names);
      const step = search(['version'], { ZOOCFG });
      const found = step.kind === 'run' ? step.words[1] : `${(step as Pause).folder}/${ZOOCFG}`;
      expect(found).toBe(await runToEnd('bash', ['-c', script], { env: { ZOOBINDIR: at('bin'), ZOOCFG } }));
    }),
    { numRuns: 20 },
  );
});

test.each([
  [{}, []],
  [{ JVMFLAGS: '-Xmx1g' }, []],
  [{ ZK_SERVER_HEAP: '4096' }, ['--max-old-space-size=4096']],
  [
    { ZK_SERVER_HEAP: '4096', SERVER_JVMFLAGS: '-Xmx8G', JVMFLAGS: '-Da=1  -Xmx3072m' },
    ['--max-old-space-size=3072'],
  ],
  [{ JVMFLAGS: '-Xmx2g', SERVER_NODE_FLAGS: ' --a  --b' }, ['--max-old-space-size=2048', '--a', '--b']],
])('with %j, Node gets the flags %j', (env, flags) => {
  expect(nodeCommand(['start-foreground', 'zoo.cfg'], env, '/dist').args).toEqual([
    '--max-semi-space-size=32',
    ...flags,
    '/dist/main.js',
    '-Dproc_zookeeper',
    'zoo.cfg',
  ]);
});
