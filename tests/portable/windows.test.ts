import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { OverviewResponse } from '@/lib/api/overview';
import manifest from '@/package.json';
import { followTutorial } from '../e2e/tutorial';
import { TutorialText } from '../e2e/tutorial-text';
import { launchBrowser } from '../support/browser';
import { runToEnd } from '../support/child';
import { fourLetter } from '../support/four-letter';
import { untilServing, type Outcome } from '../support/local-ensemble';
import { root, startMember } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { windowsNode } from '../support/windows-programs.ts';
import { recordOpenedPages } from './opened-pages';
import { packPortable } from './pack';
import { Wine, type Terminal } from './wine';

/** The portable build for Windows under Wine, on the default ports. Its folder has spaces, brackets and Chinese characters. */

const url = 'http://127.0.0.1:3000';
let folder: string;
let wine: Wine;
let unpacked: string;
let openedPages: () => string[];

beforeAll(async () => {
  folder = await tempDir('windows');
  wine = new Wine(folder);
  openedPages = recordOpenedPages(path.join(folder, 'bin'));
  wine.env.PATH = `${folder}/bin:${process.env.PATH}`;
  const [archive] = await Promise.all([packPortable(windowsNode, path.join(folder, 'out')), wine.boot()]);
  expect(path.basename(archive)).toBe(`zoodeck-${manifest.version}-windows-x64.zip`);
  const downloads = path.join(wine.home, '下载 (1)');
  await runToEnd('unzip', ['-q', archive, '-d', downloads]);
  unpacked = path.join(downloads, 'zoodeck');
  wine.env.WINEPATH = wine.pathOf(path.join(unpacked, 'server/bin'));
}, 1_200_000);
afterAll(async () => {
  await wine?.shutDown();
  await removeDir(folder);
});

const localData = (name: string): string => path.join(wine.home, 'AppData/Local', name);
const read = (file: string): string => fs.readFileSync(file, 'utf8');

async function succeeded(running: Promise<Outcome>): Promise<string> {
  const { code, output } = await running;
  if (code !== 0) throw new Error(`The command ended with ${code}:\n${output}`);
  return output;
}

async function untilPrinted({ child, output }: Omit<Terminal, 'pressCtrlC'>, text: string): Promise<void> {
  await until(
    `"${text}" is printed`,
    () => output().includes(text) || !child.running() || undefined,
    300_000,
  );
  expect(output()).toContain(text);
}

/** Returns a function that ends the console as the Task Manager does, and waits until its members have stopped. */
async function startConsole(options = ''): Promise<() => Promise<void>> {
  // With an argument, the launcher does not wait for a key after the kill.
  const zoodeck = wine.start(`zoodeck.cmd --host 127.0.0.1 ${options}`, unpacked);
  const kill = async (): Promise<void> => {
    if (!zoodeck.child.running()) return;
    await succeeded(wine.cmd(`taskkill /f /pid ${read(localData('Zoodeck/console/holder.txt'))}`));
    await zoodeck.child.exited;
    await expect.poll(() => runToEnd('ss', ['-Hltn'])).not.toMatch(/:2[12]\d\d /);
  };
  onTestFinished(kill);
  await untilPrinted(zoodeck, 'Press Ctrl-C to stop.');
  return kill;
}

test('the launcher opens the browser, and the tutorial works with its command for PowerShell', async () => {
  const own = await startMember('apache');
  onTestFinished(() => own.stop());
  await startConsole();
  await expect.poll(openedPages).toEqual([`${url}/`]);
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const { powerShellCommand } = new TutorialText('zh-CN');
  const runCommand = () => succeeded(wine.powerShell(powerShellCommand, unpacked));
  await followTutorial(browser, {
    url,
    serverPort: 2181,
    ownEnsemble: own.address,
    language: 'zh-CN',
    runCommand,
  });
  expect(await succeeded(wine.cmd('zkCli get /zoodeck-sample/config/features.json'))).toBe(
    '{"darkMode":false,"checkout":{"retries":5,"timeoutMs":1500},"regions":["eu","us","ap"]}\n',
  );

  const again = await wine.cmd('zoodeck.cmd --browser', unpacked);
  expect(again).toEqual({ code: 1, output: expect.stringContaining(`Zoodeck is already running at ${url}`) });
  await expect.poll(openedPages).toEqual([`${url}/`, `${url}/`]);
});

test('the data survives a killed console, and a backup restores it', async () => {
  const pagesBefore = openedPages();
  const value = () => succeeded(wine.cmd('zkCli get /配置'));
  let kill = await startConsole('--no-browser');
  await succeeded(wine.cmd('zkCli create /配置 "旧 值"'));
  await succeeded(wine.cmd('zoodeck backup 备份.zip'));
  await succeeded(wine.cmd('zkCli set /配置 新值'));
  await kill();
  expect(
    read(localData('Zoodeck/zk1/server.log'))
      .match(/Stopping on \w+/g)
      ?.at(-1),
  ).toBe('Stopping on SIGTERM');

  kill = await startConsole('--no-browser');
  expect(await value()).toBe('新值\n');
  await kill();

  await succeeded(wine.cmd('zoodeck restore 备份.zip --force'));
  await startConsole('--no-browser');
  expect(await value()).toBe('旧 值\n');
  expect(openedPages()).toEqual(pagesBefore);
});

function powerShellBlocks(page: string): string[] {
  const blocks = read(path.join(root, 'docs/server', page)).matchAll(/^```powershell\n#.*\n([^]*?)^```/gm);
  return [...blocks].map(([, block]) => block!);
}

test('the guide to a local ensemble works in PowerShell, and zkServer stops each member gracefully', async () => {
  const blocks = powerShellBlocks('local-ensemble.md');
  expect(powerShellBlocks('local-ensemble.zh-CN.md')).toEqual(blocks);
  const [start, status, open, stop] = blocks;
  const servers = localData('Zoodeck-server');
  const roles = ['follower', 'follower', 'leader'];
  const started = await succeeded(wine.powerShell(start!));
  expect(started.match(/STARTED|WARN/g)).toEqual(Array(4).fill('STARTED'));
  await untilServing([2181, 2182, 2183]);
  const modes = (await succeeded(wine.powerShell(status!, servers))).match(/(?<=^Mode: )\w+/gm)!;
  expect(modes.slice(0, 3).toSorted()).toEqual(roles);
  expect(modes[3]).toBe(modes[0]);

  const zoodeck = wine.startPowerShell(open!);
  await untilPrinted(zoodeck, 'Press Ctrl-C to stop.');
  const shownRoles = async () => {
    const { members } = (await (await fetch(`${url}/api/clusters/main/overview`)).json()) as OverviewResponse;
    return members.map(({ role }) => role).toSorted();
  };
  await expect.poll(shownRoles).toEqual(roles);
  zoodeck.pressCtrlC();
  await zoodeck.child.exited;

  await succeeded(wine.cmd('zkCli create /kept yes'));
  const restart = 'zkServer restart zk%ZK_MEMBER:~-1%.cfg';
  fs.writeFileSync(path.join(servers, 'restart.cmd'), `@${restart}\r\n`);
  const rolling = 'zkRolling --connect 127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183 --exec restart.cmd';
  expect(await succeeded(wine.cmd(rolling, servers))).toContain('All members were replaced, and serve.');
  expect(await succeeded(wine.cmd('zkData compare zk1 127.0.0.1:2182', servers))).toContain(
    'Nothing differs',
  );

  expect((await succeeded(wine.powerShell(stop!, servers))).match(/STOPPED/g)).toHaveLength(3);
  for (const id of [1, 2, 3])
    expect(read(`${servers}/zk${id}/zkServer.out`).match(/Stopping on zkServer stop/g)).toHaveLength(2);
});

/** Writes conf\zoo.cfg into a new folder as Notepad does, and returns the folder. */
function saveInNotepad(name: string, dataDir: string): string {
  const cwd = path.join(wine.home, name);
  const lines = ['# 单机', `dataDir=${dataDir}`, 'clientPort=2281', 'clientPortAddress=127.0.0.1'];
  fs.mkdirSync(path.join(cwd, 'conf'), { recursive: true });
  fs.writeFileSync(path.join(cwd, 'conf/zoo.cfg'), `\ufeff${lines.join('\r\n')}\r\nadmin.enableServer=false`);
  return cwd;
}

test('a path with backslashes is refused with its line, and the suggested one works', async () => {
  const cwd = saveInNotepad('notepad', 'C:\\zk\\data');
  const fault =
    'Line 2: dataDir=C:\\zk\\data is not read as written, because \\ is an escape character in this file. Write dataDir=C:/zk/data\n';
  expect(await wine.cmd('zkServer start', cwd)).toEqual({ code: 1, output: expect.stringContaining(fault) });
  expect(await wine.cmd('zkServer start-foreground', cwd)).toEqual({
    code: 2,
    output: expect.stringContaining(fault),
  });
  expect(fs.readdirSync(cwd)).toEqual(['conf']);

  saveInNotepad('notepad', 'C:/zk/data');
  expect(await succeeded(wine.cmd('zkServer start', cwd))).toContain('STARTED');
  expect(await succeeded(wine.cmd('zkServer stop notepad\\conf\\zoo.cfg'))).toContain('STOPPED');
});

test('zkServer without a command runs in its window, until Ctrl-C stops it gracefully', async () => {
  const cwd = saveInNotepad('window', 'data');
  const server = wine.startPowerShell('cmd /c "zkServer.cmd >server.txt 2>&1"', cwd);
  await expect.poll(() => fourLetter(2281, 'srvr')).toContain('Mode: standalone');
  server.pressCtrlC();
  await expect.poll(() => read(path.join(cwd, 'server.txt'))).toContain('Stopping on SIGINT');
  await expect.poll(() => runToEnd('ss', ['-Hltn'])).not.toContain(':2281 ');
  await server.child.stop();
});

test('a window shows Chinese, and takes commands again after the shell of zkCli', async () => {
  const type = wine.openWindow(saveInNotepad('shell', '数据'));
  await type('zkData verify C:\\没有', /没有 does not exist/);
  await type('zkServer start-foreground C:\\没有.cfg', /没有\.cfg cannot be used/);
  await type('zkServer start', /STARTED/);
  await type('zkCli -server 127.0.0.1:2281', /\[zk: /);
  await type('create /json {"url":"a?b&c"}', /Created/);
  await type('quit', /shell>/);
  await type('zkCli -server 127.0.0.1:2281 get /json', /\{"url":"a\?b&c"\}/);
  await type('zkServer stop', /STOPPED/);
});

test('a java.env, whose settings would be lost, keeps the server from starting', async () => {
  const cwd = saveInNotepad('bash', 'data');
  fs.writeFileSync(path.join(cwd, 'conf/java.env'), 'JVMFLAGS=-Dzookeeper.sessionRequireClientSASLAuth=true');
  const refusal = `${wine.pathOf(cwd)}\\conf\\java.env is a bash script`;
  expect(await wine.cmd('zkServer start', cwd)).toEqual({
    code: 1,
    output: expect.stringContaining(refusal),
  });
});

test('the launcher says if the rest of the zip file is missing', async () => {
  fs.copyFileSync(path.join(unpacked, 'zoodeck.cmd'), path.join(wine.home, 'alone.cmd'));
  expect(await wine.cmd('alone.cmd --version')).toEqual({
    code: 1,
    output: expect.stringContaining('Extract the whole zip file first'),
  });
});

test('the console needs no runtime of Visual C++, which a new Windows lacks', async () => {
  // This turns off Wine's own copies.
  const usual = wine.env.WINEDLLOVERRIDES;
  wine.env.WINEDLLOVERRIDES = `${usual};vcruntime140,vcruntime140_1,msvcp140=native`;
  onTestFinished(() => void Object.assign(wine.env, { WINEDLLOVERRIDES: usual }));
  await startConsole('--no-browser');
  await expect.poll(async () => (await fetch(`${url}/api/health/ready`)).status).toBe(200);
});

test('the short start test of the workflows passes', async () => {
  const words = [windowsNode, path.join(root, 'tests/portable/start.ts'), path.join(folder, 'out')];
  const line = words.map((word) => wine.pathOf(word)).join(' ');
  expect(await succeeded(wine.cmd(line))).toContain('The portable build starts.');
});
