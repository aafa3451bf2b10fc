import { spawn } from 'node:child_process';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { startChild } from '../support/child';
import { connectTo } from '../support/connect';
import { apacheCliCommand, root, startMember, type Member, useNewestApache } from '../support/member';

useNewestApache();

/**
 * Runs the same commands through Apache's shell and ours, each on its own empty server. A script must see the same
 * output. The comparison excludes Apache's greeting, its JVM log, watch events (their timing varies) and the raw errors
 * of its option parser.
 */

const lines = [
  'create /a one',
  'create -s -e /a/x data',
  'create -s /q "a b" world:anyone:r',
  'create -t 5000 /ttl',
  'create -t abc /ttl',
  'create -c -e /x',
  'create /a two',
  'create noslash',
  'create /no/parent x',
  'create /a/ x',
  'create /a//b x',
  'create /a/../b x',
  'create -s /a//b x',
  'create ""',
  'get /a/',
  'get /a//b',
  'set /.. x',
  'ls /a/./b',
  'ls',
  'create',
  'ls /',
  'ls -s /a',
  'ls /a watch',
  'ls -R /',
  'ls -w /a',
  'ls /none',
  'get /a',
  'get -s /a',
  'get /a watch',
  'get -w /none',
  'set /a two',
  'set -s /a three',
  'set -v 1 /a x',
  'set -v 2 /a four',
  'stat /a',
  'stat -w /a',
  'stat /none',
  'stat /a watch',
  'create /del',
  'get /del',
  'delete -v 7 /del',
  'delete /del 0',
  'delete /a',
  'delete /none',
  'create /tree',
  'create /tree/a',
  'create /tree/a/b',
  'create /tree/a/locked x digest:nobody:x:r',
  'create /tree/z',
  'create /tree/z/y',
  'ls -R /tree',
  'delete /tree/a/locked',
  'deleteall /tree -b 2',
  'deleteall /none',
  'getAcl /a',
  'getAcl -s /a',
  'setAcl /a world:anyone:cdrwa,ip:127.0.0.1:r',
  'getAcl /a',
  'setAcl -s /a world:anyone:cdrwa',
  'setAcl -v 9 /a world:anyone:cdrwa',
  'setAcl -R /a world:anyone:cdrwa',
  'addauth digest u:p',
  'whoami',
  'sync /a',
  'setquota -n 2 /a',
  'setquota -b 100 /a',
  'listquota /a',
  'setquota -N 7 /a',
  'setquota -B 1000 /a',
  'setquota -n 0 /a',
  'setquota -b -2 /a',
  'setquota -b 1 /a',
  'setquota -n 1 /a',
  'setquota -N 1 /a',
  'setquota -b 100 /a',
  'listquota /a',
  'setquota -n 2 /none',
  'delquota -n /a',
  'delquota -B /a',
  'listquota /a',
  'delquota /a',
  'delquota /a',
  'ls -R /zookeeper/quota',
  'getAllChildrenNumber /',
  'getEphemerals /',
  'getEphemerals /a',
  'getEphemerals none',
  'printwatches',
  'printwatches off',
  'addWatch -m PERSISTENT /a',
  'addWatch /a',
  'set /a six',
  'removewatches /none',
  'config',
  'listquota /none',
  'delquota /none',
  'reconfig -remove 1',
  'reconfig',
  'reconfig -add a -members b',
  'reconfig -file a -members b',
  'redo 9',
  'redo 999',
  'close',
  'ls /',
  'connect',
  'ls /a',
  'quit',
];

let members: Member[];

beforeAll(async () => {
  members = [await startMember('zoodeck'), await startMember('zoodeck')];
});
afterAll(async () => {
  for (const member of members) await member.stop();
});

/** Both streams through one pipe, so that their lines keep their order. */
function piped(command: readonly string[], script = lines): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn('sh', ['-c', 'exec "$@" 2>&1', 'sh', ...command], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    let printed = '';
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => (printed += chunk));
    child.once('error', reject);
    child.once('close', () => resolve(printed));
    // A single command does not read its input.
    child.stdin.on('error', () => {}).end(`${script.join('\n')}\n`);
  });
}

/**
 * Removes events, times, zxids and JVM output. Another thread prints the events, so other lines can appear between the
 * two lines of an event.
 */
function comparable(printed: string): string[] {
  return printed
    .replaceAll(/ = (0x[0-9a-f]+|\w{3} \w{3} \d\d .*)$/gm, ' = …')
    .split('\n')
    .filter(
      (line) =>
        !/^(log4j|SLF4J|Connecting to|Welcome to|JLine|WATCHER::$|WatchedEvent )/.test(line) && line !== '',
    );
}

test('zkCli prints the same output as zkCli.sh, line by line', async () => {
  const apache = await piped(apacheCliCommand(members[0]!.address, []));
  const ours = await piped([path.join(root, 'server/bin/zkCli'), '-server', members[1]!.address]);
  expect(comparable(ours)).toEqual(comparable(apache));
});

test('a pipe gets the same large answers as from zkCli.sh, in the same order', async () => {
  const { port, address } = members[0]!;
  const client = connectTo(port);
  const below = (parent: string, depth: number): string[] =>
    depth === 0
      ? [parent]
      : [parent, ...['b', 'a-1', 'a', '10', '9'].flatMap((name) => below(`${parent}/${name}`, depth - 1))];
  const wide = Array.from({ length: 5_000 }, (_, index) => `/large/wide/com.example.service-${index}`);
  const paths = [...below('/large', 5), '/large/wide', ...wide];
  for (let from = 0; from < paths.length; from += 1_000)
    await Promise.all(
      paths.slice(from, from + 1_000).map((one) => client.create(one, null, openAcl, 'persistent')),
    );
  await client.setData('/large', Buffer.from('key=value\n'.repeat(90_000)), -1);
  await client.close();
  const commands = ['ls -R /large', 'ls /large/wide', 'get /large'];
  const zkCli = [path.join(root, 'server/bin/zkCli'), '-server', address];
  const apache = comparable(await piped(apacheCliCommand(address, []), commands));
  expect(apache).toHaveLength(paths.length + 1 + 90_000);
  expect(comparable(await piped(zkCli, commands))).toEqual(apache);
  const alone = await Promise.all(commands.map((line) => piped([...zkCli, ...line.split(' ')], [])));
  expect(comparable(alone.join(''))).toEqual(apache);
});

/** The cases that scripts check most: success, a missing znode, a server error, invalid arguments and an unknown command. */
const oneShots = [
  'get /zookeeper',
  'get /none',
  'delete /zookeeper',
  'ls',
  'get -s',
  'create /x/ y',
  'listquota /none',
  'delquota /none',
  'setquota -n 1 /none',
  'getEphemerals',
  'removewatches /zookeeper',
  'version',
  'nonsense',
  'quit',
];

test('a single command exits with the same code as in zkCli.sh', async () => {
  const codeOf = async ([program, ...args]: [string, ...string[]]): Promise<number | string> =>
    startChild(program, args).exited;
  const codes = async (command: (words: string[]) => [string, ...string[]]): Promise<string[]> => {
    const found: string[] = [];
    for (const line of oneShots) found.push(`${line}: ${await codeOf(command(line.split(' ')))}`);
    return found;
  };
  const [apache, ours] = await Promise.all([
    codes((words) => apacheCliCommand(members[0]!.address, words)),
    codes((words) => [path.join(root, 'server/bin/zkCli'), '-server', members[1]!.address, ...words]),
  ]);
  expect(ours).toEqual(apache);
});
