import fs from 'node:fs';
import { BlockList, isIPv6 } from 'node:net';
import os from 'node:os';
import {
  attempt,
  hasProc,
  linkOrNull,
  namesIn,
  nestedPidsOf,
  procPids,
  readOrEmpty,
  startTicksOf,
} from './proc-files';
import { runCommand, secondsByPs, type RunCommand } from './process-age';
import { logPath, type Listener, type OpenLog, type ProcessTable } from './process-table';
import { windowsTable } from './windows-processes';

/** Inspects this machine's processes: from /proc, or else with `ps` and `lsof`. */

export function isSameFile(one: string, other: string): boolean {
  const [left, right] = [one, other].map((file) => attempt(() => fs.statSync(file, { bigint: true })));
  return !!left && !!right && left.dev === right.dev && left.ino === right.ino;
}

/** The kernel prints an address as 32-bit words in the machine's byte order. */
function addressOfHex(hex: string): string {
  const bytes = Buffer.from(hex, 'hex');
  if (os.endianness() === 'LE') bytes.swap32();
  return bytes.length === 4 ? bytes.join('.') : bytes.toString('hex').replace(/(.{4})(?!$)/g, '$1:');
}

/** Maps the names that /proc/PID/fd gives to the port's listening sockets to their addresses. */
function socketsAt(port: number): Map<string, string> {
  const stateListen = '0A';
  const ending = `:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  const sockets = new Map<string, string>();
  for (const line of ['tcp', 'tcp6'].flatMap((name) => readOrEmpty(`/proc/net/${name}`).split('\n'))) {
    const [, local = '', , state, , , , , , inode] = line.trim().split(/\s+/);
    if (state === stateListen && local.endsWith(ending))
      sockets.set(`socket:[${inode}]`, addressOfHex(local.slice(0, -ending.length)));
  }
  return sockets;
}

/** Linux reports times in hundredths of a second. */
const tickMs = 10;

/** In a container, the same path may be another file. */
function reach(pid: number, file: string): string {
  const inside = `/proc/${pid}/root${file}`;
  const sharesMounts = linkOrNull(`/proc/${pid}/ns/mnt`) === linkOrNull('/proc/self/ns/mnt');
  return sharesMounts || isSameFile(inside, file) ? file : inside;
}

const logsOpenIn = (pid: number): OpenLog[] =>
  namesIn(`/proc/${pid}/fd`).flatMap((fd) => {
    const link = `/proc/${pid}/fd/${fd}`;
    const folder = logPath.exec(linkOrNull(link) ?? '')?.[1];
    // The link's permissions show how the file was opened.
    if (folder === undefined || ((attempt(() => fs.lstatSync(link).mode) ?? 0) & 0o200) === 0) return [];
    return [{ pid, folder: reach(pid, folder) }];
  });

const procTable: ProcessTable = {
  list: () =>
    procPids().map((pid) => ({ pid, words: readOrEmpty(`/proc/${pid}/cmdline`).split('\0').slice(0, -1) })),
  listeners(pids, port) {
    const sockets = socketsAt(port);
    if (sockets.size === 0) return [];
    return pids.flatMap((pid) =>
      namesIn(`/proc/${pid}/fd`).flatMap((fd) => {
        const address = sockets.get(linkOrNull(`/proc/${pid}/fd/${fd}`) ?? '');
        return address === undefined ? [] : [{ pid, address }];
      }),
    );
  },
  fileOf(pid, name) {
    const folder = linkOrNull(`/proc/${pid}/cwd`);
    const isAbsolute = name.startsWith('/');
    // The folders of another user's process cannot be read.
    if (folder === null) return isAbsolute && nestedPidsOf(pid).length === 1 ? name : null;
    return reach(pid, isAbsolute ? name : `${folder}/${name}`);
  },
  detailsOf(pid) {
    const uid = /^Uid:\s+\d+\s+(\d+)/m.exec(readOrEmpty(`/proc/${pid}/status`))?.[1];
    const ticks = startTicksOf(pid);
    return {
      uid: uid === undefined ? null : Number(uid),
      startedMs: ticks === '' ? null : Date.now() - os.uptime() * 1000 + Number(ticks) * tickMs,
      isPrivate: linkOrNull(`/proc/${pid}/cwd`) === null,
    };
  },
  openLogs: () => procPids().flatMap(logsOpenIn),
};

/** `ps` joins the words with spaces, which paths may contain too. So only options, absolute paths and Java classes begin a word. */
const wordBreak = / (?=[-/]|org\.apache\.)|(?<= org\.apache\.[\w.]+(?: \d+)?) /;

function workingDirOf(pid: number, run: RunCommand): string | null {
  return /^fcwd\nn(\/.*)$/m.exec(run('lsof', '-a', '-p', `${pid}`, '-d', 'cwd', '-Ffn') ?? '')?.[1] ?? null;
}

/** `lsof` prints each field on a line: the pid, and then the access mode and the name of each file. */
function logsByLsof(run: RunCommand): OpenLog[] {
  const found: OpenLog[] = [];
  let pid = 0;
  let isWriting = false;
  for (const line of (run('lsof', '-nPw', '-c', '/^(java|jsvc|node)/', '-Fpan') ?? '').split('\n')) {
    if (line.startsWith('p')) pid = Number(line.slice(1));
    if (line.startsWith('a')) isWriting = line === 'aw' || line === 'au';
    const folder = line.startsWith('n') ? logPath.exec(line.slice(1))?.[1] : undefined;
    if (folder !== undefined && isWriting) found.push({ pid, folder });
  }
  return found;
}

export const commandTable = (run: RunCommand = runCommand): ProcessTable => ({
  list() {
    const lines = [
      ...(run('ps', '-A', '-ww', '-o', 'pid=', '-o', 'args=') ?? '').matchAll(/^ *(\d+) +(.*)$/gm),
    ];
    // A complete list has at least this process.
    if (lines.length === 0) return null;
    return lines.map(([, pid, line]) => ({ pid: Number(pid), words: line!.split(wordBreak) }));
  },
  listeners(pids, port) {
    const found: Listener[] = [];
    let pid = 0;
    for (const line of (run('lsof', '-nP', `-iTCP:${port}`, '-sTCP:LISTEN', '-Fpn') ?? '').split('\n')) {
      if (line.startsWith('p')) pid = Number(line.slice(1));
      const address = /^n\[?(.*?)\]?:\d+$/.exec(line)?.[1];
      if (address !== undefined && pids.includes(pid))
        found.push({ pid, address: address === '*' ? '::' : address });
    }
    return found;
  },
  fileOf(pid, name) {
    if (name.startsWith('/')) return name;
    const folder = workingDirOf(pid, run);
    return folder === null ? null : `${folder}/${name}`;
  },
  detailsOf(pid) {
    const uid = /^\s*(\d+)\s*$/.exec(run('ps', '-o', 'uid=', '-p', `${pid}`) ?? '')?.[1];
    const seconds = secondsByPs(pid, run);
    return {
      uid: uid === undefined ? null : Number(uid),
      startedMs: seconds === null ? null : Date.now() - seconds * 1000,
      isPrivate: workingDirOf(pid, run) === null,
    };
  },
  openLogs: () => logsByLsof(run),
});

export function processTable(): ProcessTable {
  if (process.platform === 'win32') return windowsTable();
  return hasProc() ? procTable : commandTable();
}

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIPv6(address) ? 'ipv6' : 'ipv4');

/** Compares addresses in any notation, including IPv4 addresses that are mapped to IPv6. */
function isAmong(address: string, subnets: readonly (readonly [first: string, bits?: number])[]): boolean {
  const list = new BlockList();
  for (const [first, bits] of subnets)
    list.addSubnet(first, bits ?? (isIPv6(first) ? 128 : 32), familyOf(first));
  return list.check(address, familyOf(address));
}

function isLocal(address: string): boolean {
  const own = Object.values(attempt(os.networkInterfaces) ?? {}).flatMap((entries) => entries ?? []);
  return isAmong(address, [['127.0.0.0', 8], ['::1'], ...own.map((entry) => [entry.address] as const)]);
}

function covers(wide: string, address: string): boolean {
  if (isAmong(wide, [['::']])) return isLocal(address) || isAmong(address, [['0.0.0.0']]);
  return isAmong(wide, [['0.0.0.0']]) && isLocal(address) && isAmong(address, [['0.0.0.0', 0]]);
}

/** Whether two IP addresses, of which either may be a wildcard, share an address of this machine. */
export const overlap = (one: string, other: string): boolean =>
  isAmong(one, [[other]]) || covers(one, other) || covers(other, one);
