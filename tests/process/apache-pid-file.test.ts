import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startChild } from '../support/child';
import { root, startMember, zooCfg, type Member } from '../support/member';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';

/** An operator runs zkServer before stopping Apache's server, whose zkServer.sh has left a pid file in the dataDir. */

const pidFileIn = (dataDir: string): string => path.join(dataDir, 'zookeeper_server.pid');
let home: string;
let apache: Member;

beforeAll(async () => {
  home = await tempDir('apache-pid-file');
  apache = await startMember('apache');
  fs.writeFileSync(pidFileIn(apache.dataDir), String(apache.child.pid));
});
afterAll(async () => {
  await apache?.stop();
  await removeDir(home);
});

async function zkServer(command: string, dataDir: string, clientPort: number) {
  const configFile = path.join(home, 'zoo.cfg');
  fs.writeFileSync(configFile, zooCfg({ dataDir, clientPort, clientPortAddress: '127.0.0.1' }));
  const child = startChild(path.join(root, 'server/bin/zkServer'), [command, configFile]);
  return { code: await child.exited, output: child.output() };
}

test.each([
  ['start', 1, 'already running as process'],
  ['restart', 1, 'FAILED TO STOP'],
  ['stop', 1, 'FAILED TO STOP'],
])('%s names the running Apache server, and leaves its folder as it is', async (command, exitCode, words) => {
  const before = fs.readdirSync(apache.dataDir, { recursive: true });
  const { code, output } = await zkServer(command, apache.dataDir, apache.port);
  expect(code).toBe(exitCode);
  expect(output).toContain(words);
  expect(output).toContain(`Apache ZooKeeper (process ${apache.child.pid})`);
  expect(fs.readFileSync(pidFileIn(apache.dataDir), 'utf8')).toBe(String(apache.child.pid));
  expect(fs.readdirSync(apache.dataDir, { recursive: true })).toEqual(before);
});

test('a server starts on a copy of the folder, although the copied pid file names Apache’s server', async () => {
  const copy = path.join(home, 'copy');
  fs.cpSync(apache.dataDir, copy, { recursive: true });
  const port = await freePort();
  onTestFinished(async () => void (await zkServer('stop', copy, port)));
  expect(await zkServer('start', copy, port)).toEqual({
    code: 0,
    output: expect.stringContaining('STARTED'),
  });
});
