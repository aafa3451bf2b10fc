import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startChild } from '../support/child';
import { root, startMember, type Member } from '../support/member';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** server/bin/zkCli against our server: one command at a time, and lines from a pipe. */

const script = path.join(root, 'server/bin/zkCli');
let member: Member;

beforeAll(async () => {
  member = await startMember('zoodeck');
});
afterAll(async () => {
  await member.stop();
});

async function cli(...command: string[]): Promise<[number | string, string]> {
  const child = startChild(script, ['-server', member.address, ...command]);
  return [await child.exited, child.output()];
}

/** Pipes lines into the shell, and resolves with its exit code and output. */
function piped(lines: readonly string[] | Buffer, ...options: string[]): Promise<[number | null, string]> {
  return new Promise((resolve, reject) => {
    const child = spawn(script, ['-server', member.address, ...options]);
    let printed = '';
    child.stdout.on('data', (chunk: Buffer) => (printed += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (printed += chunk.toString()));
    child.once('error', reject);
    child.once('close', (code) => resolve([code, printed]));
    child.stdin.end(Buffer.isBuffer(lines) ? lines : `${lines.join('\n')}\n`);
  });
}

test('single commands print the expected output and exit code', async () => {
  expect(await cli('create', '/one', 'first value')).toEqual([0, 'Created /one\n']);
  expect(await cli('get', '/one')).toEqual([0, 'first value\n']);
  expect(await cli('set', '-s', '-v', '0', '/one', 'second')).toEqual([
    0,
    expect.stringMatching(
      /^cZxid = 0x\w+\nctime = .* UTC \d{4}\nmZxid = 0x\w+\nmtime = .*\ndataVersion = 1\n.*dataLength = 6\nnumChildren = 0\n$/s,
    ),
  ]);
  expect(await cli('set', '-v', '0', '/one', 'third')).toEqual([1, 'version No is not valid : /one\n']);
  expect(await cli('create', '-s', '/one/q-')).toEqual([0, 'Created /one/q-0000000000\n']);
  expect(await cli('create', '/one/kid/deep')).toEqual([1, 'Node does not exist: /one/kid/deep\n']);
  expect(await cli('delete', '/one')).toEqual([1, 'Node not empty: /one\n']);
  expect(await cli('ls', '/one')).toEqual([0, '[q-0000000000]\n']);
  expect(await cli('ls', '-R', '/one')).toEqual([0, '/one\n/one/q-0000000000\n']);
  expect(await cli('getAllChildrenNumber', '/one')).toEqual([0, '1\n']);
  expect(await cli('setAcl', '/one', 'world:anyone:cdrwa,ip:127.0.0.1:r')).toEqual([0, '']);
  expect(await cli('getAcl', '/one')).toEqual([0, `'world,'anyone\n: cdrwa\n'ip,'127.0.0.1\n: r\n`]);
  expect(await cli('whoami')).toEqual([0, 'Auth scheme: User\nip: 127.0.0.1\n']);
  expect(await cli('sync', '/one')).toEqual([0, 'Sync is OK\n']);
  expect(await cli('deleteall', '/one')).toEqual([0, '']);
  expect(await cli('stat', '/one')).toEqual([1, 'Node does not exist: /one\n']);
  expect(await cli('deleteall', '/zookeeper')).toEqual([
    1,
    expect.stringMatching(/^Arguments are not valid : \/zookeeper/),
  ]);
  expect(await cli('ls', '/', 'x', 'y')).toEqual([1, 'ls [-s] [-w] [-R] path\n']);
  expect(await cli('ls')).toEqual([1, 'ls [-s] [-w] [-R] path\n']);
  expect(await cli('exit')).toEqual([0, '']);
  expect(await cli('quit')).toEqual([0, '']);
  expect(await cli('nonsense')).toEqual([127, 'Command not found: nonsense (help lists the commands)\n']);
});

test('lists and deletes a deep and wide subtree completely', async () => {
  const lines = ['create /tree'];
  for (let index = 0; index < 230; index += 1) lines.push(`create /tree/n${index}`);
  lines.push('create /tree/n7/a', 'create /tree/n7/a/b');
  expect((await piped(lines))[0]).toBe(0);
  const [, listed] = await cli('ls', '-R', '/tree');
  expect(listed.trim().split('\n')).toHaveLength(233);
  const [, watched] = await piped(['ls -R -w /tree/n7', 'create /tree/n7/a/b/c', 'sync /']);
  expect(watched).toContain('type:NodeChildrenChanged path:/tree/n7/a/b\n');
  expect(await cli('deleteall', '/tree')).toEqual([0, '']);
  expect(await cli('ls', '/')).toEqual([0, '[zookeeper]\n']);
});

test('piped lines share one session (auth, ephemerals, watches, history); a failure sets the exit code', async () => {
  const [code, printed] = await piped([
    'addauth digest ann:pw',
    'create /mine "the data" auth::cdrwa',
    'create -e /gone',
    'getEphemerals',
    'get -w /mine',
    'set /mine other',
    'history',
    'redo 3',
  ]);
  expect(code).toBe(0);
  expect(printed).toContain('Created /mine\nCreated /gone\n[/gone]\nthe data\n');
  expect(printed).toContain(
    'WATCHER::\n\nWatchedEvent state:SyncConnected type:NodeDataChanged path:/mine\n',
  );
  expect(printed).toMatch(/6 - history\n\[\/gone\]\n$/);
  // A new session lacks ann's credentials, and the ephemeral was deleted with the old session.
  expect(await cli('get', '/mine')).toEqual([1, 'Insufficient permission : /mine\n']);
  expect(await cli('ls', '/')).toEqual([0, '[mine, zookeeper]\n']);
  expect(await piped(['exit', 'ls /never'])).toEqual([0, '']);
  expect(await piped(['ls /nowhere', 'ls /', 'quit', 'ls /never'])).toEqual([
    1,
    'Node does not exist: /nowhere\n[mine, zookeeper]\n',
  ]);
});

test('only CR and LF end a line of a script, and a pipe stops at a line that is not UTF-8', async () => {
  const value = 'a\u2028deleteall /text\u2029\u0085…';
  const text = Buffer.from(`\ufeffcreate /text "${value}"\r\nget /text\rcreate /text/gbk `);
  expect(
    await piped(Buffer.concat([text, Buffer.from('b6a9b5a5', 'hex'), Buffer.from('\ndelete /text')])),
  ).toEqual([1, expect.stringContaining('Line 3 is not UTF-8. The script stopped before this line.')]);
  expect(await cli('get', '/text')).toEqual([0, `${value}\n`]);
  expect(await cli('delete', '/text')).toEqual([0, '']);
});

test('a file in GBK runs with --encoding, and not at all without it', async () => {
  const dir = await tempDir('zk-cli');
  onTestFinished(() => removeDir(dir));
  const file = path.join(dir, 'setup.txt');
  writeFileSync(file, 'create /gbk\r\nset /gbk \xb6\xa9\xb5\xa5\r\n', 'latin1');
  const run = async (options: string) => {
    const child = startChild('sh', ['-c', `"$0" -server ${member.address} ${options} < "$1"`, script, file]);
    return [await child.exited, child.output()];
  };
  expect(await run('')).toEqual([
    1,
    'Line 2 is not UTF-8. Nothing was run. Save the script as UTF-8, or name its encoding with --encoding, such as --encoding gbk.\n',
  ]);
  expect(await run('--encoding GBK')).toEqual([0, 'Created /gbk\n']);
  expect(await cli('get', '/gbk')).toEqual([0, '订单\n']);
  expect(await piped(Buffer.from('\ufeffdelete /gbk\r\n', 'utf16le'), '--encoding', 'gbk')).toEqual([0, '']);
  expect(await run('--encoding klingon')).toEqual([1, expect.stringContaining('must be utf-8, gbk')]);
  expect(await cli('--encoding', 'gbk', 'ls', '/')).toEqual([1, expect.stringContaining('only to a script')]);
});

test('zkCli and the server start without the tables of encodings', () => {
  const inputs = JSON.parse(readFileSync(path.join(root, 'dist/inputs.json'), 'utf8')) as Record<
    string,
    string[]
  >;
  const tables = expect.stringContaining('multi-byte.encodings.json') as string;
  expect(Object.values(inputs).flat()).toContainEqual(tables);
  for (const name of ['zk-cli', 'zk-server', 'main'])
    expect(inputs[`dist/server/${name}.js`], name).not.toContainEqual(tables);
});

test('unreadable bytes from an argument, the terminal or `get` are never stored', async () => {
  expect((await piped(['create /bytes', 'set -b /bytes tqk=']))[0]).toBe(0);
  expect(await cli('get', '/bytes')).toEqual([
    0,
    expect.stringContaining('The value of /bytes is not UTF-8'),
  ]);
  expect(await cli('--output', 'json', 'get', '/bytes')).toEqual([0, '{"dataBase64":"tqk="}\n']);
  const zkCli = `${script} -server ${member.address}`;
  const refusal = 'The command was not run, because it has U+FFFD';
  for (const source of [`${zkCli} get /bytes`, "printf '\\265\\245'"]) {
    const child = startChild('sh', ['-c', `${zkCli} set /bytes "$(${source})"`]);
    expect([await child.exited, child.output()]).toEqual([1, expect.stringContaining(refusal)]);
  }
  const input = new PassThrough();
  const shell = startChild('script', ['-qec', zkCli, '/dev/null'], {
    input,
    env: { ZKCLI_HISTORY: '/dev/null' },
  });
  await until('the prompt', () => shell.output().includes('[zk: ') || undefined);
  input.write(Buffer.from('set /bytes \xb5\xa5\rquit\r', 'latin1'));
  await shell.exited;
  expect(shell.output()).toContain(refusal);
  expect(await piped(['get -b /bytes', 'delete /bytes'])).toEqual([0, 'tqk=\n']);
});

test('a script is not taken for the file `-`', async () => {
  expect(await piped(['reconfig -file -', 'sync /'])).toEqual([1, expect.stringContaining('Sync is OK')]);
  expect(await cli('-client-configuration', '-')).toEqual([
    1,
    expect.stringContaining('can be read only once'),
  ]);
});

test('Ctrl-C ends a command that is still running in the terminal', async () => {
  const input = new PassThrough();
  // It never answers, so the command waits for a session.
  const port = await freePort();
  await using _ = createServer((socket) => socket.resume().on('error', () => {})).listen(port, '127.0.0.1');
  const line = `${script} -server 127.0.0.1:${port}`;
  const env = { ZKCLI_HISTORY: '/dev/null' };
  const shell = startChild('script', ['-qec', line, '/dev/null'], { input, env });
  const shown = (text: string) => until(text, () => shell.output().includes(text) || undefined);
  await shown('[zk: ');
  input.write('deleteall /a\r');
  await shown('deleteall /a\r');
  input.write('\u0003');
  expect(await shell.exited).toBe(130);
  expect(shell.output()).toContain('The command was interrupted, and may be partly done.');
});

test('supports ZooKeeper 3.4 syntax with a deprecation notice, and positional versions', async () => {
  expect(await cli('create', '/old', 'x')).toEqual([0, 'Created /old\n']);
  expect(await cli('set', '/old', 'y', '0')).toEqual([0, '']);
  expect(await cli('set', '/old', 'z', '0')).toEqual([1, 'version No is not valid : /old\n']);
  expect(await cli('set', '/old', 'z', 'x')).toEqual([1, 'the version must be a whole number, not x\n']);
  const [code, printed] = await cli('ls2', '/old');
  expect([code, printed]).toEqual([0, expect.stringMatching(/^('ls2' has been deprecated|\[\]\ncZxid)/)]);
  expect(printed).toContain("'ls2' has been deprecated. Please use 'ls -s' instead.\n");
  expect((await cli('delete', '/old', '9'))[1]).toBe('version No is not valid : /old\n');
  expect((await cli('rmr', '/old'))[0]).toBe(0);
});

test('prints JSON or a table on request; errors remain plain text with an exit code', async () => {
  expect((await cli('create', '/json', '{"a":1}'))[0]).toBe(0);
  const json = async (...command: string[]) => {
    const child = startChild(script, ['-server', member.address, '--output', 'json', ...command]);
    expect(await child.exited, child.output()).toBe(0);
    return JSON.parse(child.output()) as unknown;
  };
  expect(await json('get', '-s', '/json')).toMatchObject({
    data: '{"a":1}',
    czxid: expect.stringMatching(/^0x[0-9a-f]+$/) as string,
    ephemeralOwner: '0x0',
    version: 0,
  });
  expect(await json('getAcl', '/json')).toEqual([{ scheme: 'world', id: 'anyone', perms: 31 }]);
  expect(await json('setquota', '-N', '5', '/json')).toMatchObject({ count: -1, countHardLimit: 5 });
  expect(await json('listquota', '/json')).toMatchObject({ used: { count: 1, bytes: 7 } });
  expect((await cli('setquota', '-n', '1', '/json/below'))[1]).toBe('/json/below does not exist.\n');
  expect((await cli('create', '/json/below'))[0]).toBe(0);
  expect((await cli('setquota', '-n', '1', '/json/below'))[1]).toBe(
    '/json/below has a parent /json which has a quota\n',
  );
  const table = startChild(script, ['-server', member.address, '--output', 'table', 'getAcl', '/json']);
  expect(await table.exited).toBe(0);
  expect(table.output()).toBe('scheme  id      perms\nworld   anyone  31\n');
  const wrong = startChild(script, ['--output', 'xml', 'ls', '/']);
  expect(await wrong.exited).toBe(1);
  expect(wrong.output()).toMatch(/^--output xml: must be text, table, json\.\n/);
  expect((await cli('delquota', '/json'))[0]).toBe(0);
  expect((await cli('deleteall', '/json', '-b', '1'))[0]).toBe(0);
});

test('reports an unreachable server or an invalid address in one line', async () => {
  const child = startChild(script, ['-server', `127.0.0.1:${await freePort()}`, 'ls', '/']);
  expect(await child.exited).toBe(1);
  expect(child.output()).toMatch(/^127\.0\.0\.1:\d+: connect ECONNREFUSED .*\n$/);
  const wrong = startChild(script, ['-server', 'a b', 'ls', '/']);
  expect(await wrong.exited).toBe(1);
  expect(wrong.output()).toContain('"a b" is not host:port');
});
