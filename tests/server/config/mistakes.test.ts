import { execSync } from 'node:child_process';
import fs from 'node:fs';
import { createServer } from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { ConfigError } from '@/server/config/errors';
import { loadConfig } from '@/server/config/load';
import { collisionOf } from '@/server/config/own-ports';
import { locateServer } from '@/server/tools/server-process';
import { freePort } from '../../support/ports';
import { removeDir, tempDir } from '../../support/temp';

/** The usual mistakes in a zoo.cfg that was copied from a web page, and the harmless files that look the same. */

let home: string;
const at = (name: string): string => path.join(home, name);
beforeEach(async () => {
  home = await tempDir('mistakes');
  fs.writeFileSync(at('myid'), '1');
});
afterEach(() => removeDir(home));

function read(
  text: string,
  dataDir = `dataDir=${home}`,
): { faults: readonly string[]; warnings: readonly string[] } {
  fs.writeFileSync(at('zoo.cfg'), `${dataDir}\n${text}\n`);
  try {
    return { faults: [], warnings: loadConfig([at('zoo.cfg')], {}).warnings };
  } catch (error) {
    if (error instanceof ConfigError) return { faults: error.faults, warnings: [] };
    throw error;
  }
}

const others = 'server.2=h2:2888:3888\nserver.3=h3:2888:3888';
const three = `server.1=h1:2888:3888\n${others}`;
const local = 'clientPort=2181\nclientPortAddress=127.0.0.1';
const quorumClash = 'server.1 uses 2181 as its quorum port, but that is also its clientPort.';
const electionClash = 'server.1 uses 2181 as its election port, but that is also its clientPort.';
const comment = 'A comment needs its own line: after a value, # is part of the value.';

test.each([
  [`${local}\nserver.1=127.0.0.1:2181:3888`, quorumClash],
  [`${local}\nserver.1=127.0.0.1:2888:2181`, electionClash],
  [`${local}\nserver.1=127.0.0.1:2888:2181:observer\nserver.4=h4:1:2`, electionClash],
  ['clientPort=2181\nquorumListenOnAllIPs=true\nserver.1=h1:2181:3888', quorumClash],
])('a member that cannot bind its own ports is warned that it will exit: %j', (text, clash) => {
  const warnings = [expect.stringContaining(`${clash} This member will exit`)];
  expect(read(`${text}\n${others}`)).toEqual({ faults: [], warnings });
});

test
  .runIf(process.platform === 'linux')
  .each([
    'clientPort=2181\nserver.1=h1:2181:3888',
    'server.1=10.0.0.1:2181:3888;2181',
    `${local}\nquorumListenOnAllIPs=true\nserver.1=10.0.0.1:2181:3888`,
  ])('on Linux, a port at all addresses collides with any address: %j', (text) => {
  expect(read(`${text}\n${others}`).warnings).toEqual([
    expect.stringContaining(`${quorumClash} This member will exit`),
  ]);
});

test.each([
  ['an observer', 'server.1=127.0.0.1:2181:3888:observer\nserver.4=h4:1:2', quorumClash],
  ['a voter of weight 0', 'server.1=127.0.0.1:2181:3888\ngroup.1=1:2:3\nweight.1=0', quorumClash],
  ['a name that may mean another address', 'server.1=localhost:2181:3888', quorumClash],
  ['unlimited tries', 'server.1=127.0.0.1:2888:2181\nelectionPortBindRetry=0', electionClash],
])('a member that may work starts with a warning: %s', (_case, text, warning) => {
  expect(read(`${local}\n${text}\n${others}`)).toEqual({
    faults: [],
    warnings: [expect.stringMatching(`${warning} (This member|Elections) may `)],
  });
});

test.each([
  ['another address', `server.1=127.0.0.2:2181:3888\n${others}`],
  ['another member’s line', 'server.1=h1:2888:3888\nserver.2=h2:2181:3888\nserver.3=h3:2888:2181'],
  ['a standalone server', 'server.1=127.0.0.1:2181:3888'],
])('the client port’s number is harmless in %s', (_case, text) => {
  expect(read(`${local}\n${text}`)).toEqual({ faults: [], warnings: [] });
});

/** Resolves with the error code, or with null if the port was bound. */
function bind(host: string | null, port: number): Promise<string | null> {
  const server = createServer();
  onTestFinished(() => void server.close());
  return new Promise((resolve) => {
    server.once('error', ({ code }: NodeJS.ErrnoException) => resolve(code!));
    server.listen({ host: host ?? undefined, port }, () => resolve(null));
  });
}

const hosts = [null, '::', '0.0.0.0', '127.0.0.1', '127.0.0.2', '::1', '0:0:0:0:0:0:0:1', 'localhost'];
test.for(hosts.flatMap((one) => hosts.map((other) => [one, other] as const)))(
  'the system agrees about one port at %s and %s',
  async ([one, other], { skip }) => {
    const port = await freePort();
    const codes = [await bind(one, port), await bind(other, port)];
    const verdict = collisionOf(one, other, process.platform);
    // A machine may lack one of the addresses.
    skip(codes.some((code) => code !== null && code !== 'EADDRINUSE'));
    expect(verdict).not.toBe(codes[1] === null ? 'certain' : 'none');
  },
);

test('other systems than Linux may bind an address beside a wildcard', () => {
  expect(collisionOf(null, '127.0.0.1', 'darwin')).toBe('possible');
  expect(collisionOf('0.0.0.0', '127.0.0.1', 'darwin')).toBe('possible');
});

test.each([
  [`clientPort=2181\nserver.1=h1：2888：3888\n${others}`, '. Replace the full-width "：" with ":".'],
  [`server.1=h1:2888:3888；2181\n${others}`, '. Replace the full-width "；" with ";".'],
  [`clientPort=2181\nserver.1=h1:2888:3888 # 注意：第一台\n${others}`, `Port]. ${comment}`],
  ['clientPort=2181 # 客户端端口', `65535. ${comment}`],
  ['clientPort=2181\nreconfigEnabled=true#on', `true or false. ${comment}`],
  ['clientPort=2181\nmaxCnxns=#zz', 'to 2147483647.'],
  ['clientport=2181', 'usually 2181. Names are case-sensitive: change clientport to clientPort.'],
  ['ClientPort=2181\nclientPortAddress=::1', 'change ClientPort to clientPort.'],
])('the error for %j names the mistake', (text, ending) => {
  expect(read(text).faults.map((fault) => fault.slice(-ending.length))).toEqual([ending]);
});

test('the server and zkServer both name a dataDir in another case', () => {
  const hint = 'Names are case-sensitive: change datadir to dataDir.';
  expect(read('clientPort=2181', `datadir=${home}`).faults).toEqual([expect.stringContaining(hint)]);
  expect(() => locateServer(at('zoo.cfg'), {})).toThrow(hint);
});

test('the error for myid.txt has a command that corrects it', () => {
  fs.renameSync(at('myid'), at('myid.txt'));
  const [fault] = read(`clientPort=2181\n${three}`).faults;
  expect(fault).toContain('The folder has myid.txt, but the name must have no extension.');
  execSync(fault!.split('Run: ')[1]!);
  expect(read(`clientPort=2181\n${three}`)).toEqual({ faults: [], warnings: [] });
});

const noDrives = 'because this system has no drive letters.';
test.each([
  ['D:\\zookeeper\\data2', `${path.resolve('D:zookeeperdata2')}, ${noDrives}`],
  ['D:\\\\zookeeper\\\\data', `${path.resolve('D:\\zookeeper\\data')}, ${noDrives}`],
  ['D:/zookeeper/data', `${path.resolve('D:/zookeeper/data')}, ${noDrives}`],
  ['..\\data', `${path.resolve('..data')}, because \\ is an escape character`],
  ['/zoodeck-none # 数据目录', comment],
])('the folder %s gets a warning, which a missing myid repeats', (folder, cause) => {
  const { warnings } = read('clientPort=2181', `dataDir=${folder}`);
  expect(warnings).toEqual([expect.stringContaining(cause)]);
  expect(warnings[0]).toContain(`dataDir=${folder} `);
  expect(read(`clientPort=2181\n${three}`, `dataDir=${folder}`).faults).toEqual([
    expect.stringContaining(`server.N line. ${warnings[0]}`),
  ]);
  expect(read(`clientPort=2181\ndataLogDir=${folder}`).warnings).toEqual([expect.stringContaining(cause)]);
});

test.each([
  'dataDir=/a/\\u6570\\ b\\:c\\\\d',
  'dataDir=/a#b',
  'dataDir=/a/\\\n  b',
  'dataDir=/a\n#dataDir=D:\\zookeeper',
  'dataDir=D:\\zookeeper\ndataDir=/a',
])('%j gets no warning', (dataDir) => {
  expect(read('clientPort=2181', dataDir)).toEqual({ faults: [], warnings: [] });
});

test.each(['clientPortAddress=127.0.0.1 # 本机', '4lw.commands.whitelist=* # 全部'])(
  'the comment in %s gets a warning',
  (line) => {
    expect(read(`clientPort=2181\n${line}`).warnings).toContain(
      `${line} seems to end in a comment. ${comment}`,
    );
  },
);
