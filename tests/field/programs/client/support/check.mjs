// Members, clients and the result of a check. Each check runs in its own process, so a crash is reported as a failure.
// It prints one line, `right: …` or `wrong: …`. With VERBOSE=1 it also prints errors with their stacks.
import { fork, spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildSync } from 'esbuild';

const limitMs = 57_000;
const role = process.env.CHECK_ROLE;
const folder =
  role === undefined ? mkdtempSync(path.join(tmpdir(), 'zookeeper-client-')) : process.env.CHECK_FOLDER;

/** The exports of lib/client and lib/recipes. `check` loads them before it runs the body. */
export let kit;
export const openAcl = [{ perms: 31, scheme: 'world', id: 'anyone' }];
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

class Wrong extends Error {}

/** Ends the check with `wrong: …`. */
export function wrong(what) {
  throw new Wrong(what);
}

/** Runs `body`: the check passes unless it throws or its process crashes. `parts` run in other processes (see `start`). */
export async function check(promise, body, parts = {}) {
  if (role === undefined) return supervise(promise);
  process.on('disconnect', () => {
    // The first process was killed, so this one ends the members and removes the files.
    if (role === 'body') {
      for (const child of members) child.kill('SIGKILL');
      rmSync(folder, { recursive: true, force: true, maxRetries: 10, retryDelay: 50 });
      process.kill(-process.pid, 'SIGKILL');
    }
    process.exit();
  });
  kit = await loadKit();
  if (role !== 'body') return parts[role]();
  let fault = null;
  try {
    await body();
    // An error that nobody handles needs a moment to end the process.
    await sleep(100);
  } catch (error) {
    fault = error instanceof Wrong ? error.message : `${error?.name}: ${error?.message}`;
    if (process.env.VERBOSE) console.error(error);
  }
  process.send({ fault });
}

/** Starts a part of this check in a process of its own. */
export const start = (part) =>
  fork(process.argv[1], { env: { ...process.env, CHECK_ROLE: part }, execArgv: [] });

/** Prints the result, ends every process of the check and removes its files. */
async function supervise(promise) {
  const child = fork(process.argv[1], {
    detached: true, // the check and its members are one process group
    env: { ...process.env, CHECK_ROLE: 'body', CHECK_FOLDER: folder },
    execArgv: [],
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  let errors = '';
  child.stderr.on('data', (text) => {
    errors = (errors + text).slice(-50_000);
    if (process.env.VERBOSE) process.stderr.write(text);
  });
  const signalGroup = (signal) => {
    try {
      return process.kill(-Number(child.pid), signal);
    } catch {
      return false;
    }
  };
  const fault = await new Promise((resolve) => {
    child.on('message', (message) => resolve(message.fault));
    child.on('close', () => {
      const lines = errors.split('\n').filter((line) => line.trim() !== '');
      const message = lines[lines.findIndex((line) => line.trim() === '^') + 1] ?? 'no message';
      resolve(`an unhandled error ended the process: ${message}`);
    });
    setTimeout(() => resolve(`there was no result within ${limitMs / 1000} s`), limitMs);
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
      process.on(signal, () => resolve(`${signal} stopped the check`));
  });
  signalGroup('SIGKILL');
  for (let n = 0; n < 40 && signalGroup(0); n += 1) await sleep(25);
  rmSync(folder, { recursive: true, force: true, maxRetries: 10, retryDelay: 100 });
  console.log(
    fault === null ? `right: ${promise}` : `wrong: ${String(fault).replace(/\s+/g, ' ').slice(0, 300)}`,
  );
  process.exit(fault === null ? 0 : 1);
}

/** Bundles the library into the check's temporary folder. */
async function loadKit() {
  const outfile = path.join(folder, 'kit.mjs');
  if (!existsSync(outfile)) {
    const modules = ['lib/client/index.ts', 'lib/recipes/index.ts'].map((file) => path.resolve(file));
    buildSync({
      stdin: {
        contents: modules.map((file) => `export * from ${JSON.stringify(file)};`).join('\n'),
        resolveDir: process.cwd(),
        loader: 'ts',
      },
      outfile,
      bundle: true,
      platform: 'node',
      format: 'esm',
      target: 'node26',
      banner: {
        js: "import { createRequire as requireFor } from 'node:module'; const require = requireFor(import.meta.url);",
      },
      logLevel: 'silent',
    });
  }
  return import(pathToFileURL(outfile).href);
}

/** True as soon as the condition holds, false when it did not within the time. */
export async function until(condition, ms = 20_000) {
  for (const end = Date.now() + ms; ; await sleep(10)) {
    if (await condition()) return true;
    if (Date.now() > end) return false;
  }
}

/** Follows a promise without waiting for it: `state` is pending, resolved or rejected. */
export function see(promise) {
  const seen = { state: 'pending', value: undefined, error: undefined };
  promise.then(
    (value) => Object.assign(seen, { state: 'resolved', value }),
    (error) => Object.assign(seen, { state: 'rejected', error }),
  );
  return seen;
}

/** The acquisitions that hold their lock now, as far as their clients know. */
const holding = (acquisitions) =>
  acquisitions.filter((one) => one.state === 'resolved' && one.released !== true && !one.value.lost.aborted);

/** Each client that gets the lock keeps it for a while and releases it. Two must never hold it, and nobody may wait forever. */
export async function takeTurns(acquisitions, { keepMs = 1_500, withinMs = 20_000 } = {}) {
  const isOver = () =>
    acquisitions.every((one) => one.state !== 'pending') && holding(acquisitions).length === 0;
  for (let end = Date.now() + withinMs; !isOver();) {
    if (!(await until(() => isOver() || holding(acquisitions).length > 0, end - Date.now())))
      wrong('a client waits for a lock that nobody holds');
    const [holder] = holding(acquisitions);
    if (holder === undefined) continue;
    if (await until(() => holding(acquisitions).length > 1, keepMs)) wrong('two clients hold one lock');
    holder.released = true;
    await holder.value.release();
    end = Date.now() + withinMs;
  }
}

const members = new Set();

/** Starts one member. `again` keeps its data. `before` may fill its folder. */
export async function member(
  port,
  { tickTime = 2000, settings = [], again = false, before, flags = '' } = {},
) {
  const home = path.join(folder, String(port));
  if (!again) mkdirSync(path.join(home, 'data'), { recursive: true });
  before?.(home);
  const lines = [
    `tickTime=${tickTime}`,
    `dataDir=${home}/data`,
    `clientPort=${port}`,
    'clientPortAddress=127.0.0.1',
    'initLimit=10',
    'syncLimit=5',
    'admin.enableServer=false',
    '4lw.commands.whitelist=*',
    ...settings,
  ];
  const file = path.join(home, 'zoo.cfg');
  writeFileSync(file, `${lines.join('\n')}\n`);
  const log = path.join(home, 'log');
  const out = openSync(log, 'a');
  const child = spawn(path.resolve('server/bin/zkServer'), ['start-foreground', file], {
    stdio: ['ignore', out, out],
    env: { ...process.env, SERVER_JVMFLAGS: flags },
  });
  members.add(child);
  const gone = new Promise((resolve) => child.on('exit', resolve));
  const stop = () => {
    child.kill('SIGKILL');
    return gone;
  };
  if (!(await until(async () => child.exitCode !== null || (await serves(port)), 30_000)))
    wrong('the member did not start within 30 s');
  if (child.exitCode !== null)
    wrong(`the member did not start: ${readFileSync(log, 'utf8').trim().split('\n').at(-1)}`);
  return { stop };
}

/** The reply to a four-letter word, or an empty string. */
function ask(port, word) {
  return new Promise((resolve) => {
    let answer = '';
    const socket = net.connect(port, '127.0.0.1', () => socket.write(word));
    socket.on('data', (text) => (answer += text));
    socket.setTimeout(2_000, () => socket.destroy());
    socket.on('error', () => undefined);
    socket.on('close', () => resolve(answer));
  });
}

const serves = async (port) => /Mode: /.test(await ask(port, 'srvr'));

/** A connected client. */
export async function client(port, { chroot = '', ...options } = {}) {
  const connection = { members: [{ host: '127.0.0.1', port }], chroot };
  const made = new kit.ZooKeeperClient({ connection, sessionTimeoutMs: 10_000, ...options });
  made.connect();
  if (
    !(await until(() =>
      made.exists('/').then(
        () => true,
        () => false,
      ),
    ))
  )
    wrong('a client got no session within 20 s');
  return made;
}

/** Ends a client's session at the member, as when it expires: another connection takes the session over and closes it. */
export function expire(port, victim) {
  const hello = Buffer.alloc(49);
  hello.writeInt32BE(45, 0);
  hello.writeInt32BE(10_000, 16);
  victim.getSessionId().copy(hello, 20);
  hello.writeInt32BE(16, 28);
  victim.getSessionPassword().copy(hello, 32);
  const goodbye = Buffer.alloc(12);
  goodbye.writeInt32BE(8, 0);
  goodbye.writeInt32BE(1, 4);
  goodbye.writeInt32BE(-11, 8);
  return new Promise((resolve, reject) => {
    const socket = net.connect(port, '127.0.0.1', () => socket.write(hello));
    socket.once('data', () => socket.write(goodbye));
    socket.on('error', reject);
    socket.on('close', resolve);
  });
}
