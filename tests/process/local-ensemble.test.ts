import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import type { OverviewResponse } from '@/lib/api/overview';
import { fourLetterWords } from '@/server/config/four-letter-words';
import { apiCallerOf, startConsole } from '../support/console';
import { fourLetter } from '../support/four-letter';
import {
  newcomer,
  startCopy,
  startLocalEnsemble,
  untilServing,
  writeCopies,
  type Newcomer,
} from '../support/local-ensemble';
import { root } from '../support/member';

/** From the first `zkServer start` to three members on one machine, on the ports that tutorials use. */

const ports = [2181, 2182, 2183] as const;
const roles = ['follower', 'follower', 'leader'];
let user: Newcomer;
beforeEach(async () => void (user = await newcomer()));
afterEach(() => user.leave());

const at = (name: string): string => path.join(user.folder, name);
const read = (name: string): string => fs.readFileSync(at(name), 'utf8');
const pidIn = (dataDir: string): string => read(`${dataDir}/zookeeper_server.pid`).trim();
const modesIn = (output: string): string[] => output.match(/(?<=^Mode: ).*/gm) ?? [];
const statusOfAll = 'for n in 1 2 3; do zkServer status zk$n.cfg; done';

async function outputOf(code: number, commands: string, cwd?: string): Promise<string> {
  const outcome = await user.run(commands, cwd);
  expect(outcome.code, `${commands}\n${outcome.output}`).toBe(code);
  return outcome.output;
}

async function expectConsoleShowsRoles(connect: string): Promise<void> {
  const running = await startConsole({ connect });
  onTestFinished(() => running.stop());
  const shown = async () => {
    const { members } = (await apiCallerOf(running, 'main')('GET', 'overview')).body as OverviewResponse;
    return members.map(({ role }) => role).toSorted();
  };
  await expect.poll(shown).toEqual(roles);
}

/** The standalone server still runs, on the port of the first copy. */
async function makeMistakesBesideStandalone(): Promise<void> {
  const standalone = `Zoodeck's server (process ${pidIn('data')}), started with ${at('zoo.cfg')}.`;
  const stop = `zkServer stop ${at('zoo.cfg')}`;
  fs.writeFileSync(at('same.cfg'), `${read('zk1.cfg')}dataDir=${at('data')}\n`);
  expect(await outputOf(1, 'zkServer start same.cfg')).toContain(
    `started with another file, ${at('zoo.cfg')}. Both files have dataDir=${at('data')}`,
  );
  expect(await outputOf(1, 'zkServer.sh start conf/zk1.cfg')).toContain(
    `run: zkServer start ${at('zk1.cfg')}\n`,
  );

  const command = /for N: (.*)/.exec(await outputOf(2, 'zkServer start-foreground zk1.cfg'))![1]!;
  expect(command).toBe(`mkdir -p ${at('zk1')} && echo N > ${at('zk1/myid')}`);
  expect(await outputOf(1, 'zkServer start zk1.cfg')).toContain(`for N: echo N > ${at('zk1/myid')}\n`);
  await outputOf(0, command.replace('echo N', 'echo 1'));

  const taken = await outputOf(1, 'zkServer start zk1.cfg');
  expect(taken).toContain(`Port 2181 is held by ${standalone}`);
  expect(taken).toContain(`To stop it, run: ${stop}\n`);
  for (const file of ['zk1.cfg', 'same.cfg']) {
    const status = await outputOf(1, `zkServer status ${file}`);
    expect(status).toContain(`Another server answers at 127.0.0.1:2181: ${standalone}`);
    expect(modesIn(status)).toEqual([]);
  }
  expect(await outputOf(0, stop)).toContain('STOPPED');
}

test('a tutorial’s steps, with the usual mistakes, lead to a console with one leader and two followers', async () => {
  expect(await outputOf(2, 'zkServer')).toContain(`writes one for a standalone server: ${at('zoo.cfg')}\n`);
  expect(fs.readdirSync(user.home)).toEqual([]);
  await outputOf(0, 'zkServer start');
  expect(await outputOf(2, 'zkServer')).toContain(`Using config: ${at('zoo.cfg')}\nUsage: zkServer`);
  await writeCopies(user, ports);
  await makeMistakesBesideStandalone();

  await outputOf(0, 'zkServer start zk1.cfg');
  expect(await outputOf(1, 'zkServer status zk1.cfg')).toContain('It needs a leader');
  const sameId = await outputOf(1, 'mkdir zk2; echo 1 > zk2/myid; zkServer start zk2.cfg', user.folder);
  expect(sameId).toContain(`is held by Zoodeck's server (process ${pidIn('zk1')})`);
  await startCopy(user, 2);
  fs.mkdirSync(at('zk3'));
  fs.writeFileSync(at('zk3/myid'), '\ufeff3\r\n');
  await outputOf(0, 'zkServer.sh start zk3.cfg');
  await untilServing(ports);

  for (const port of ports)
    for (const word of fourLetterWords) {
      const answer = await fourLetter(port, `${word}\n`);
      expect(answer, word).not.toMatch(/not in the whitelist|not currently serving/);
      // `stmk` needs an argument, and `hash` lists a digest only after 128 transactions.
      expect(answer === '', word).toBe(word === 'stmk' || word === 'hash');
    }
  expect(modesIn(await outputOf(0, statusOfAll)).toSorted()).toEqual(roles);
  expect(await outputOf(1, 'zkServer status')).toContain(`started with ${at('zk1.cfg')}.`);
  const listed = await outputOf(0, 'ps -ef | grep zook');
  for (const name of ['zk1', 'zk2', 'zk3'])
    expect(listed).toMatch(new RegExp(` ${pidIn(name)} .*${name}\\.cfg`));
  await expectConsoleShowsRoles(ports.map((port) => `127.0.0.1:${port}`).join(','));

  for (const id of [1, 2, 3]) {
    expect(await outputOf(0, `zkServer stop zk${id}.cfg`)).toContain('STOPPED');
    expect(await outputOf(1, `zkServer status zk${id}.cfg`)).toContain('It is probably not running.');
  }
});

test('a mistake in a member’s own line is named, and a running member is not blamed', async () => {
  await outputOf(0, 'zkServer start; zkServer stop');
  await writeCopies(user, ports);
  expect(await outputOf(1, 'zkServer status zk1.cfg')).toMatch(/It is probably not running\.\n$/);
  fs.writeFileSync(
    at('clash.cfg'),
    read('zk3.cfg').replace(/^server\.3=.*/m, 'server.3=127.0.0.1:2183:3890'),
  );
  const clash = 'mkdir zk3; echo 3 > zk3/myid; zkServer start clash.cfg; zkServer stop clash.cfg';
  expect(await outputOf(0, clash, user.folder)).toContain(
    'server.3 uses 2183 as its quorum port, but that is also its clientPort. This member will exit when it is elected.',
  );
  await startCopy(user, 1);
  const sameId = await outputOf(1, 'mkdir zk2; echo 1 > zk2/myid; zkServer start zk2.cfg', user.folder);
  expect(sameId).toContain(`Both servers have myid 1, in ${at('zk2/myid')} and ${at('zk1/myid')}.`);
  expect(sameId).not.toContain('zkServer stop');
  fs.writeFileSync(at('zk2/myid'), '2');
  const good = `${read('zk2.cfg')}electionPortBindRetry=1\n`;
  const addressOf = (id: number): string => new RegExp(`^server\\.${id}=(.*)`, 'm').exec(good)![1]!;
  const line = `the line server.2 in ${at('zk2.cfg')}`;
  const startWith = (address: string): Promise<string> => {
    fs.writeFileSync(at('zk2.cfg'), good.replace(addressOf(2), address));
    return outputOf(1, 'zkServer start zk2.cfg');
  };

  const samePorts = await startWith(addressOf(1));
  expect(samePorts).toContain(`Its line server.1 and ${line} both use that port.`);
  const othersClientPort = await startWith('127.0.0.1:2889:2181');
  expect(othersClientPort).toContain(`Check the number in ${at('zk2/myid')}, or change the port in ${line}`);
  expect(samePorts + othersClientPort).not.toContain('zkServer stop');
  expect(await startWith('192.0.2.2:2889:3889')).toContain(
    `192.0.2.2 is not an address of this machine. Change ${line},`,
  );
  expect(await outputOf(1, 'zkServer status zk2.cfg')).toContain(
    `It is probably not running.\nSee the end of its log: ${at('zk2/zkServer.out')}\n`,
  );
});

function blocksOf(page: string): string[] {
  const text = fs.readFileSync(path.join(root, 'docs/server', page), 'utf8');
  return [...text.matchAll(/^```sh\n([^]*?)^```/gm)].map(([, block]) => block!);
}

test('the manual’s commands work, and are the same in both languages', async () => {
  const blocks = blocksOf('local-ensemble.md');
  expect(blocksOf('local-ensemble.zh-CN.md')).toEqual(blocks);
  const [first, copies, status, open, stop, ...rest] = blocks;
  expect(rest).toEqual([]);
  await outputOf(0, first!);
  expect(await outputOf(0, copies!)).not.toContain('WARN');
  await untilServing(ports);
  const modes = modesIn(await outputOf(0, status!, user.folder));
  expect(modes.slice(0, 3).toSorted()).toEqual(roles);
  expect(modes[3]).toBe(modes[0]);
  await expectConsoleShowsRoles(/^zoodeck --connect (\S+)\n$/.exec(open!)![1]!);
  expect((await outputOf(0, stop!, user.folder)).match(/STOPPED/g)).toHaveLength(3);
});

/** The settings of the file that release 0.7.0 generated. */
const earlierFile = (): string => `\
tickTime=2000
dataDir=${at('data')}
clientPort=2181
clientPortAddress=127.0.0.1
4lw.commands.whitelist=conf,dirs,envi,isro,mntr,ruok,srvr,stat,wchs
admin.enableServer=false
admin.serverAddress=127.0.0.1
`;

test.each([
  ['all three folders', [1, 2, 3], [2, 3, 1], true, true],
  ['a member that elects the first leader', [1], [1, 2, 3], true, true],
  ['a member that joins later', [1], [2, 3, 1], false, false],
  ['a member that joins after writes', [1], [2, 3, 1], true, false],
])(
  'copies of an earlier release’s file form an ensemble whose members agree, with standalone data in %s',
  async (_where, holders, [first, second, last], hasWrites, isKept) => {
    fs.mkdirSync(user.folder, { recursive: true });
    fs.writeFileSync(at('zoo.cfg'), earlierFile());
    await outputOf(0, 'zkServer start; zkCli create /kept; zkServer stop');
    await writeCopies(user, ports);
    for (const id of holders) fs.cpSync(at('data/version-2'), at(`zk${id}/version-2`), { recursive: true });
    for (const id of [first!, second!]) await startCopy(user, id);
    await untilServing([ports[first! - 1]!, ports[second! - 1]!]);
    if (hasWrites) await outputOf(0, 'zkCli -server 127.0.0.1:2182 create /new');
    await startCopy(user, last!);
    await untilServing(ports);
    for (const port of ports)
      expect((await outputOf(0, `zkCli -server 127.0.0.1:${port} ls /`)).includes('kept')).toBe(isKept);
    expect(read('zoo.cfg')).toBe(earlierFile());
  },
);

test('the ensemble starts on other client ports too', async () => {
  const ensemble = await startLocalEnsemble([2281, 2282, 2283]);
  onTestFinished(() => ensemble.stop());
  const answers = await Promise.all([2281, 2282, 2283].map((port) => fourLetter(port, 'srvr')));
  expect(modesIn(answers.join('')).toSorted()).toEqual(roles);
});
