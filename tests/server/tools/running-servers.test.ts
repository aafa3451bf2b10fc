import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { commandTable, overlap, processTable } from '@/server/runtime/processes';
import { windowsTable } from '@/server/runtime/windows-processes';
import { howToStop, listeningAt, runningServers } from '@/server/tools/running-servers';
import { root } from '../../support/member';

test.each([
  ['127.0.0.1', '127.0.0.1', true],
  ['127.0.0.1', '0000:0000:0000:0000:0000:ffff:7f00:0001', true],
  ['127.0.0.1', '127.0.0.2', false],
  ['127.0.0.1', '::1', false],
  ['0.0.0.0', '127.0.0.2', true],
  ['0.0.0.0', '::1', false],
  ['0.0.0.0', '::', true],
  ['::', '127.0.0.1', true],
  ['::', '::1', true],
  // A wildcard does not include the address of another machine. This one is reserved for documentation.
  ['::', '198.51.100.7', false],
  ['0.0.0.0', '198.51.100.7', false],
])('%s and %s overlap: %s', (one, other, expected) => {
  expect([overlap(one, other), overlap(other, one)]).toEqual([expected, expected]);
});

test('finds the process that listens on a port', async () => {
  const server = createServer();
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.2'), 'listening');
  const { port } = server.address() as AddressInfo;
  const { pid, ppid } = process;
  expect(processTable().listeners([ppid, pid], port)).toEqual([{ pid, address: '127.0.0.2' }]);
});

/** Systems without /proc. */
const main = `${root}/dist/server/main.js`;
const outputs: Record<string, string> = {
  ps: `\
    1 /sbin/launchd
   20 /usr/local/bin/node --max-semi-space-size=32 ${main} -Dproc_zookeeper /Users/a/Application Support/zoo.cfg
   21 node ${main} -Dproc_zookeeper zk1.cfg
   22 node --import file://${root}/dist/launch/follow-parent.js --enable-source-maps ${main} /data/zk1/zoo.cfg
   23 node /shop/dist/server/main.js /shop/zoo.cfg
10024 /usr/bin/java -cp a.jar -Xmx1g org.apache.zookeeper.server.quorum.QuorumPeerMain /etc/zoo.cfg
`,
  lsof: 'p20\nf21\nn127.0.0.1:2181\np23\nf5\nn127.0.0.3:2181\np10024\nf50\nn[::1]:2181\n',
};
const table = commandTable((command) => outputs[command] ?? null);

test('recognizes servers in the output of ps, but no other program with a server/main.js', () => {
  const servers = runningServers(table);
  expect(servers).toEqual([
    { pid: 20, kind: 'zoodeck', configFile: '/Users/a/Application Support/zoo.cfg' },
    { pid: 21, kind: 'zoodeck', configFile: null },
    { pid: 22, kind: 'bundled', configFile: '/data/zk1/zoo.cfg' },
    { pid: 10_024, kind: 'apache', configFile: '/etc/zoo.cfg' },
  ]);
  expect(howToStop(servers[2]!, {})).toContain('stop the console');
});

test('finds their sockets in the output of lsof, and none without it', () => {
  const servers = runningServers(table);
  const pidsAt = (address: string) => listeningAt(servers, [address], 2181, table).map(({ pid }) => pid);
  expect(['127.0.0.1', '::1', '127.0.0.3', '::'].map(pidsAt)).toEqual([[20], [10_024], [], [20, 10_024]]);
  expect(
    listeningAt(
      servers,
      ['::'],
      2181,
      commandTable(() => null),
    ),
  ).toEqual([]);
});

test('a program that only mentions a server is none', () => {
  const lines = `\
   30 sudo java org.apache.zookeeper.server.quorum.QuorumPeerMain /etc/zoo.cfg
   31 grep org.apache.zookeeper.server.quorum.QuorumPeerMain
   32 vim ${main} /etc/zoo.cfg
`;
  expect(runningServers(commandTable(() => lines))).toEqual([]);
});

test('on Windows, recognizes Apache’s server in the output of PowerShell, which is asked only if a JVM runs', () => {
  const line = String.raw`"C:\Program Files\jdk\bin\java" "-Dzookeeper.log.dir=D:\zk\logs" org.apache.zookeeper.server.quorum.QuorumPeerMain "D:\软件 1\bin\..\conf\zoo.cfg"`;
  const jvms = `40 60 ${Buffer.from(line).toString('base64')}\r\n41 9 \r\n`;
  const tableWith = (tasks: string | null, answer: string | null) =>
    windowsTable((command) => (command === 'tasklist.exe' ? tasks : answer));
  const windows = tableWith('"java.exe","40","Console"\r\n', jvms);
  expect(runningServers(windows)).toEqual([
    { pid: 40, kind: 'apache', configFile: String.raw`D:\软件 1\conf\zoo.cfg` },
  ]);
  expect([40, 41].map((pid) => windows.detailsOf(pid).isPrivate)).toEqual([false, true]);
  expect(windows.fileOf(40, '../data')).toBeNull();
  expect(tableWith('"node.exe","7","Console"\r\n', jvms).list()).toEqual([]);
  expect(tableWith('"java.exe","40","Console"\r\n', null).detailsOf(40).isPrivate).toBe(true);
  expect(tableWith(null, null).list()).toBeNull();
});
