import fs from 'node:fs';
import { BlockList, isIPv6 } from 'node:net';
import os from 'node:os';
import { runCommand, type RunCommand } from './process-age';

/**
 * Lists this machine's processes, and finds which of them listen on a port: from /proc, or else with `ps` and `lsof`.
 * Anything that cannot be read is left out, so an empty answer proves nothing. `zkServer status` then compares only the
 * mode, and can mistake one member for another.
 */

export interface ProcessEntry {
  readonly pid: number;
  readonly words: readonly string[];
}

export interface Listener {
  readonly pid: number;
  readonly address: string;
}

export interface ProcessTable {
  list(): ProcessEntry[];
  /** Returns the sockets of these processes that listen on the TCP port. */
  listeners(pids: readonly number[], port: number): Listener[];
  /** Returns the path by which this process reaches a file that `pid` named, or null if that is unknown. */
  fileOf(pid: number, name: string): string | null;
}

function attempt<Value>(read: () => Value): Value | null {
  try {
    return read();
  } catch {
    return null;
  }
}

const readOrEmpty = (file: string): string => attempt(() => fs.readFileSync(file, 'utf8')) ?? '';
const namesIn = (folder: string): string[] => attempt(() => fs.readdirSync(folder)) ?? [];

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

const procTable: ProcessTable = {
  list: () =>
    namesIn('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map((name) => ({
        pid: Number(name),
        words: readOrEmpty(`/proc/${name}/cmdline`).split('\0').slice(0, -1),
      })),
  listeners(pids, port) {
    const sockets = socketsAt(port);
    if (sockets.size === 0) return [];
    return pids.flatMap((pid) =>
      namesIn(`/proc/${pid}/fd`).flatMap((fd) => {
        const address = sockets.get(attempt(() => fs.readlinkSync(`/proc/${pid}/fd/${fd}`)) ?? '');
        return address === undefined ? [] : [{ pid, address }];
      }),
    );
  },
  fileOf(pid, name) {
    const folder = attempt(() => fs.readlinkSync(`/proc/${pid}/cwd`));
    const isAbsolute = name.startsWith('/');
    // The folders of another user's process cannot be read.
    if (folder === null) return isAbsolute ? name : null;
    const file = isAbsolute ? name : `${folder}/${name}`;
    // In a container, the same path may be another file.
    return isSameFile(`/proc/${pid}/root${file}`, file) ? file : null;
  },
};

/** `ps` joins the words with spaces, which paths may contain too. So only options, absolute paths and Java classes begin a word. */
export const commandTable = (run: RunCommand = runCommand): ProcessTable => ({
  list: () =>
    [...(run('ps', '-A', '-ww', '-o', 'pid=', '-o', 'args=') ?? '').matchAll(/^ *(\d+) +(.*)$/gm)].map(
      ([, pid, line]) => ({ pid: Number(pid), words: line!.split(/ (?=[-/]|org\.apache\.)/) }),
    ),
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
  fileOf: (_pid, name) => (name.startsWith('/') ? name : null),
});

export const processTable = (): ProcessTable => (fs.existsSync('/proc/self/fd') ? procTable : commandTable());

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
