// `npm run test:portable [-- FOLDER]` unpacks the portable build in dist/release, and starts its console and a server.
// It needs only Node, so GitHub's workflows run it on Windows and macOS too.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { createServer, type AddressInfo } from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';
import { extract } from 'tar';

const isWindows = process.platform === 'win32';
const hangMs = 600_000;
const folder = path.resolve(process.argv[2] ?? 'dist/release');
const home = fs.mkdtempSync(path.join(os.tmpdir(), 'zoodeck-张三 '));

async function unpack() {
  const ending = isWindows ? '.zip' : '.tar.gz';
  const name = fs.readdirSync(folder).find((one) => one.endsWith(ending));
  assert.ok(name, `${folder} has no ${ending} file. Make one with: npm run portable`);
  if (!isWindows) return extract({ file: path.join(folder, name), cwd: home });
  for (const [file, bytes] of Object.entries(unzipSync(fs.readFileSync(path.join(folder, name))))) {
    fs.mkdirSync(path.dirname(path.join(home, file)), { recursive: true });
    fs.writeFileSync(path.join(home, file), bytes);
  }
}

async function freePorts(count: number) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => String((server.address() as AddressInfo).port));
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/** The arguments for `spawn`. Node starts a batch file only through cmd.exe. */
function commandOf(file: string, args: string[]): [string, string[], { cwd: string; shell?: boolean }] {
  const program = path.join(home, 'zoodeck', file);
  if (!isWindows) return [program, args, { cwd: home }];
  return [`"${program}.cmd" ${args.join(' ')}`, [], { cwd: home, shell: true }];
}

async function run(name: string, ...args: string[]) {
  const { stdout } = await promisify(execFile)(...commandOf(`server/bin/${name}`, args));
  return stdout;
}

/** `fetch` sets the interval of TCP keep-alive, which Wine 8 lacks. */
async function pageAt(port: string, address: string) {
  const [response] = (await once(
    get(`http://127.0.0.1:${port}${address}`, { agent: false }),
    'response',
  )) as [IncomingMessage];
  assert.equal(response.statusCode, 200);
  return text(response);
}

async function tryConsole(port: string, serverPort: string) {
  const options = ['--no-browser', '--single', '--data', 'data', '--port', port, '--server-port', serverPort];
  const zoodeck = spawn(...commandOf('zoodeck', options));
  const closed = once(zoodeck, 'close');
  let output = '';
  await new Promise<void>((resolve, reject) => {
    for (const stream of [zoodeck.stdout, zoodeck.stderr])
      stream.setEncoding('utf8').on('data', (part: string) => {
        output += part;
        if (output.includes('Press Ctrl-C to stop.')) resolve();
      });
    zoodeck.once('close', () => reject(new Error(`The console did not start:\n${output}`)));
  });
  try {
    await run('zkCli', '-server', `127.0.0.1:${serverPort}`, 'create', '/配置', '值');
    assert.match(await pageAt(port, '/api/clusters/local/children?path=/'), /配置/);
    assert.match(await pageAt(port, '/c/local/tree'), /<main/);
  } finally {
    process.kill(Number(fs.readFileSync(path.join(home, 'data/console/holder.txt'), 'utf8')));
    await closed;
  }
}

async function tryServer(port: string) {
  const settings = ['dataDir=server', `clientPort=${port}`, 'clientPortAddress=127.0.0.1'];
  fs.writeFileSync(path.join(home, 'one.cfg'), [...settings, 'admin.enableServer=false'].join(os.EOL));
  assert.match(await run('zkServer', 'start', 'one.cfg'), /STARTED/);
  try {
    assert.match(await run('zkServer', 'status', 'one.cfg'), /Mode: standalone/);
  } finally {
    assert.match(await run('zkServer', 'stop', 'one.cfg'), /STOPPED/);
  }
  // A server that is killed does not log this.
  assert.match(fs.readFileSync(path.join(home, 'server/zkServer.out'), 'utf8'), /Stopping on /);
}

setTimeout(() => assert.fail(`The test did not end within ${hangMs / 1000} s.`), hangMs).unref();
await unpack();
const [consolePort, bundledPort, ownPort] = await freePorts(3);
await tryConsole(consolePort!, bundledPort!);
await tryServer(ownPort!);
fs.rmSync(home, { recursive: true, force: true, maxRetries: 10 });
console.log('The portable build starts.');
