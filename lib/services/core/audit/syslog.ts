import 'server-only';
import { spawn, type ChildProcess } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { connect, type Socket } from 'node:net';
import { hostname } from 'node:os';
import { connect as connectTls } from 'node:tls';
import type { AuditLine } from '@/lib/access/accounts/audit';
import { trustOptions } from '@/lib/client/authorities';
import { tlsName } from '@/lib/client/tls-name';
import type { SyslogAddress } from '@/lib/config/audit-schema';
import { jsonLine } from './line-text';

/** Syslog transports. Each sends one line, and rejects if it could not be sent. */

export type Send = (line: AuditLine) => Promise<void>;

/** Facility "log audit". */
const facility = 13;
const severities = { done: 5, started: 5, partial: 4, unknown: 4, refused: 4, failed: 4 } as const;
const timeoutMs = 5_000;

const priorityOf = ({ result }: AuditLine): number => facility * 8 + severities[result];

/** RFC 5424 header fields are printable ASCII without spaces. */
export function syslogText(line: AuditLine): string {
  const name = (text: string, length: number) => text.replace(/[^!-~]/g, '').slice(0, length) || '-';
  const head = `<${priorityOf(line)}>1 ${new Date(line.at).toISOString()} ${name(hostname(), 255)}`;
  return `${head} zoodeck ${process.pid} ${name(line.act, 32)} - ${jsonLine(line).trimEnd()}`;
}

function overUdp(host: string, port: number): Send {
  return (line) =>
    new Promise((resolve, reject) => {
      const socket = createSocket(host.includes(':') ? 'udp6' : 'udp4');
      const end = (error: Error | null) => {
        socket.close();
        if (error === null) resolve();
        else reject(error);
      };
      socket.once('error', end);
      socket.send(syslogText(line), port, host, end);
    });
}

/** One connection for all lines; each is preceded by its length (RFC 6587). */
function overStream(open: () => Socket, readyEvent: 'connect' | 'secureConnect'): Send {
  let current: Promise<Socket> | null = null;
  const connected = (): Promise<Socket> => {
    current ??= new Promise((resolve, reject) => {
      const socket = open();
      socket.unref();
      const fail = (error: Error) => {
        current = null;
        socket.destroy();
        reject(error);
      };
      socket.setTimeout(timeoutMs, () => fail(new Error('no answer')));
      socket.once(readyEvent, () => {
        socket.setTimeout(0);
        resolve(socket);
      });
      socket.on('error', fail);
      socket.on('close', () => fail(new Error('the connection was closed')));
      // A syslog server sends nothing, but the socket must be read to notice that it has closed.
      socket.resume();
    });
    return current;
  };
  return async (line) => {
    const socket = await connected();
    const text = Buffer.from(syslogText(line));
    await new Promise<void>((resolve, reject) => {
      const timer = setTimeout(() => socket.destroy(new Error('the write timed out')), timeoutMs);
      socket.write(Buffer.concat([Buffer.from(`${text.length} `), text]), (error) => {
        clearTimeout(timer);
        if (error === null || error === undefined) resolve();
        else reject(error);
      });
    });
  };
}

/** Node cannot open Unix datagram sockets such as /dev/log, so this uses the system's `logger`. */
function overSocket(file: string): Send {
  let current: ChildProcess | null = null;
  const program = 'logger';
  const started = (): ChildProcess => {
    if (current !== null) return current;
    const options = ['--socket', file, '--socket-errors=on', '--tag', 'zoodeck', '--size', '64KiB'];
    const child = spawn(program, [...options, '--prio-prefix'], { stdio: ['pipe', 'ignore', 'ignore'] });
    const forget = () => {
      if (current === child) current = null;
    };
    child.once('error', forget);
    child.once('exit', forget);
    child.stdin.on('error', forget);
    child.unref();
    current = child;
    return child;
  };
  return (line) =>
    new Promise((resolve, reject) => {
      const child = started();
      const fail = () => reject(new Error(`${program} cannot write to ${file}`));
      child.once('error', fail);
      child.once('exit', fail);
      child.stdin!.write(`<${priorityOf(line)}>${jsonLine(line)}`, (error) => {
        child.off('error', fail);
        child.off('exit', fail);
        if (error === null || error === undefined) resolve();
        else fail();
      });
    });
}

export function syslogTo(to: SyslogAddress): Send {
  if (to.way === 'socket') return overSocket(to.file);
  const { host, port } = to;
  if (to.way === 'udp') return overUdp(host, port);
  if (to.way === 'tcp') return overStream(() => connect({ host, port }), 'connect');
  return overStream(() => connectTls({ port, ...tlsName(host), ...trustOptions() }), 'secureConnect');
}
