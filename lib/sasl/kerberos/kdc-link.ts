import dgram from 'node:dgram';
import { resolveSrv } from 'node:dns/promises';
import net from 'node:net';
import { KerberosError } from './error';
import { kdcCodes } from './kdc-errors';
import type { KdcAddress, Krb5Config } from './krb5-conf';
import { readError } from './messages';

/** Sends requests to the KDCs of a realm: over UDP first, and over TCP if they are large or UDP gets no response. */

export interface KdcAnswer {
  readonly bytes: Buffer;
  /** `host:port over TCP`. */
  readonly from: string;
}

/** Sends a request to the KDCs of a realm until one answers. Throws a KerberosError. */
export type KdcTransport = (realm: string, request: Buffer, needsTcp?: boolean) => Promise<KdcAnswer>;

const udpWaitMs = 1000;
const tcpWaitMs = 3000;
const replyBytesMax = 1 << 20;

const nameOf = ({ host, port }: KdcAddress): string =>
  host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;

function overUdp({ host, port }: KdcAddress, request: Buffer): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const socket = dgram.createSocket(net.isIPv6(host) ? 'udp6' : 'udp4');
    let isOver = false;
    const end = (finish: () => void): void => {
      if (isOver) return;
      isOver = true;
      clearTimeout(timer);
      socket.close();
      finish();
    };
    const timer = setTimeout(() => end(() => reject(new Error('no answer'))), udpWaitMs);
    socket.once('error', (error) => end(() => reject(error)));
    socket.once('message', (message) => end(() => resolve(message)));
    // Only a connected socket reports a closed port, and ignores packets from other hosts.
    socket.connect(port, host, (error?: Error) => {
      if (error !== undefined) end(() => reject(error));
      else if (!isOver) socket.send(request);
    });
  });
}

function overTcp({ host, port }: KdcAddress, request: Buffer): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const socket = net.connect({ host, port });
    const chunks: Buffer[] = [];
    let bytes = 0;
    const end = (finish: () => void): void => {
      clearTimeout(timer);
      socket.destroy();
      finish();
    };
    const timer = setTimeout(() => end(() => reject(new Error('no answer'))), tcpWaitMs);
    socket.on('error', (error) => end(() => reject(error)));
    socket.on('close', () => end(() => reject(new Error('it closed the connection'))));
    socket.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes < 4) return;
      const all = Buffer.concat(chunks);
      const length = all.readUInt32BE(0);
      if (length > replyBytesMax) end(() => reject(new Error('it does not speak Kerberos')));
      else if (all.length >= length + 4) end(() => resolve(all.subarray(4, length + 4)));
    });
    const head = Buffer.alloc(4);
    head.writeUInt32BE(request.length);
    socket.write(Buffer.concat([head, request]));
  });
}

const reasonOf = (error: unknown): string => {
  const { code, message } = error as NodeJS.ErrnoException;
  return code ?? message;
};

async function lookupKdcs(realm: string): Promise<KdcAddress[]> {
  const find = async (kind: string): Promise<KdcAddress[]> => {
    try {
      const found = await resolveSrv(`_kerberos._${kind}.${realm}`);
      const sorted = [...found].sort(
        (one, other) => one.priority - other.priority || other.weight - one.weight,
      );
      return sorted.map(({ name, port }) => ({ host: name, port, isTcpOnly: kind === 'tcp' }));
    } catch {
      return [];
    }
  };
  const udpKdcs = await find('udp');
  return udpKdcs.length > 0 ? udpKdcs : find('tcp');
}

export async function kdcsOf(realm: string, config: Krb5Config): Promise<readonly KdcAddress[]> {
  const known = config.kdcs.get(realm) ?? [];
  return known.length > 0 || !config.looksUpKdcs ? known : lookupKdcs(realm);
}

function saysUnavailable(reply: Buffer): boolean {
  try {
    return readError(reply)?.code === kdcCodes.unavailable;
  } catch {
    // The caller reports a damaged reply.
    return false;
  }
}

/** Calls `config` for each request, because the file may change. */
export function kdcLink(config: () => Krb5Config | Promise<Krb5Config>): KdcTransport {
  return async (realm, request, needsTcp = false) => {
    const settings = await config();
    const kdcs = await kdcsOf(realm, settings);
    const failed = (settings.unsupportedKdcs.get(realm) ?? []).map(
      (text) => `kdc = ${text} is not supported, only host:port is`,
    );
    if (kdcs.length === 0 && failed.length === 0) {
      const dns = settings.looksUpKdcs ? ', and DNS has none' : '';
      const message = `${settings.files[0] ?? 'krb5.conf'} names no KDC for the realm ${realm}${dns}`;
      throw new KerberosError(message, 'unreachable');
    }
    const usesUdp = !needsTcp && request.length <= settings.udpBytesMax;
    const unavailable = new Set<KdcAddress>();
    for (const isUdp of usesUdp ? [true, false] : [false])
      for (const kdc of kdcs) {
        if ((isUdp && kdc.isTcpOnly) || unavailable.has(kdc)) continue;
        const protocol = isUdp ? 'UDP' : 'TCP';
        try {
          const bytes = await (isUdp ? overUdp : overTcp)(kdc, request);
          if (!saysUnavailable(bytes)) return { bytes, from: `${nameOf(kdc)} over ${protocol}` };
          unavailable.add(kdc);
          failed.push(`${nameOf(kdc)} over ${protocol}: error 29, service unavailable`);
        } catch (error) {
          failed.push(`${nameOf(kdc)} over ${protocol}: ${reasonOf(error)}`);
        }
      }
    throw new KerberosError(`no KDC of ${realm} answers (${failed.join('; ')})`, 'unreachable');
  };
}
