import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { startChild } from '../support/child';
import { fourLetter } from '../support/four-letter';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** zkServer without a zoo.cfg. The default one uses port 2181. */

let home: string;
beforeEach(async () => void (home = await tempDir('default-config')));
afterEach(async () => {
  await run('zkServer stop');
  await removeDir(home);
});

const inDefault = (name: string): string => path.join(home, '.local/share/zoodeck-server', name);
/** CI itself may run as a service or in a pod. */
const unset = [
  'XDG_DATA_HOME',
  'KUBERNETES_SERVICE_HOST',
  'INVOCATION_ID',
  'JOURNAL_STREAM',
  'NOTIFY_SOCKET',
];

function start(line: string, more: Record<string, string> = {}) {
  const [script, ...args] = line.split(' ');
  const env = { ...Object.fromEntries(unset.map((name) => [name, undefined])), HOME: home, ...more };
  return startChild(path.join(root, 'server/bin', script!), args, { cwd: home, env });
}

async function run(line: string, env?: Record<string, string>) {
  const child = start(line, env);
  return [await child.exited, child.output()];
}

test('the first start writes a zoo.cfg that the other commands find, and logs a refused word once', async () => {
  expect(await run('zkServer start')).toEqual([0, expect.stringContaining(`Wrote ${inDefault('zoo.cfg')}`)]);
  fs.appendFileSync(inDefault('zoo.cfg'), '4lw.commands.whitelist=ruok\n');
  expect(await run('zkServer restart')).toEqual([0, expect.stringMatching(/^Using.*\n.*STOPPED\n.*STARTED/)]);
  for (const word of ['dump', 'dump'])
    expect(await fourLetter(2181, word)).toBe('dump is not executed because it is not in the whitelist.\n');
  expect(await fourLetter(2181, 'ruok')).toBe('imok');
  const log = fs.readFileSync(inDefault('data/zkServer.out'), 'utf8');
  expect(log.match(/\w+(?= was refused.*4lw\.commands\.whitelist)/g)).toEqual(['dump']);
  expect(await run('zkServer.sh status')).toEqual([0, expect.stringContaining('Mode: standalone')]);
  fs.writeFileSync(inDefault('java.env'), 'JVMFLAGS=-Xmx4g');
  expect(await run('zkServer print-cmd')).toEqual([0, expect.stringContaining('old-space-size=4096')]);
  expect(await run('zkServer stop')).toEqual([0, expect.stringContaining('STOPPED')]);
});

test('start-foreground writes it too, and listens on loopback', async () => {
  const server = start('zkServer.sh start-foreground');
  onTestFinished(async () => void (await server.stop()));
  await until('it serves', () => server.output().includes('Serving') || !server.running() || undefined);
  expect(server.output()).toContain('Serving clients at 127.0.0.1:2181');
  expect(await server.stop()).toBe(0);
});

test.each([
  ['zkServer start zoo.cfg', {}, 'it does not exist'],
  ['zkServer --config conf start', {}, 'it does not exist'],
  ['zkServer start', { ZOOCFG: 'zoo.cfg' }, 'it does not exist'],
  ['zkServer start', { ZOOCFGDIR: 'conf' }, 'it does not exist'],
  ['zkServer start', { INVOCATION_ID: 'a' }, 'systemd service'],
])('%s with %j fails and writes nothing', async (line, env, reason) => {
  expect(await run(line, env)).toEqual([1, expect.stringContaining(reason)]);
  expect(await run(line.replace('start', 'start-foreground'), env)).toEqual([
    2,
    expect.stringContaining(reason),
  ]);
  expect(fs.readdirSync(home)).toEqual([]);
});
