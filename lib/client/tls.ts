import net from 'node:net';
import type { Duplex } from 'node:stream';
import tls from 'node:tls';
import { weakTlsCode, weakTlsMessage } from '@/lib/base/weak-tls';
import { trustOptions } from './authorities';
import { DialFault, dialFault } from './dial-fault';
import { tlsName } from './tls-name';
import { untilOpen } from './until-open';

/** PEM texts. A null `ca` means the system's CAs. A null `cert` and `key` mean no client certificate. */
export interface ConnectionTls {
  readonly ca: string | null;
  readonly cert: string | null;
  readonly key: string | null;
  readonly servername: string | null;
}

const contextsMax = 100;

/** Cached by their PEM texts: creating a context with hundreds of CAs costs as much as many connections. */
const contexts = new Map<string, tls.SecureContext>();

function contextOf({ ca, cert, key }: Pick<ConnectionTls, 'ca' | 'cert' | 'key'>): tls.SecureContext {
  const id = JSON.stringify([ca, cert, key]);
  let context = contexts.get(id);
  if (context === undefined) {
    const trust = ca === null ? trustOptions() : trustOptions([ca]);
    context = tls.createSecureContext({ ...trust, cert: cert ?? undefined, key: key ?? undefined });
    if (contexts.size >= contextsMax) contexts.clear();
    contexts.set(id, context);
  }
  return context;
}

/**
 * Starts TLS on any open stream. The peer's certificate must match the `servername` setting, or else `host`. Without
 * settings, the system's CAs are trusted.
 */
export async function secured(
  stream: Duplex,
  settings: ConnectionTls | null,
  host: string,
  signal: AbortSignal,
): Promise<tls.TLSSocket> {
  const { ca = null, cert = null, key = null, servername = null } = settings ?? {};
  // Read it now, because a closed socket has no address.
  const address = (stream instanceof net.Socket && stream.remoteAddress) || null;
  let socket: tls.TLSSocket | null = null;
  try {
    socket = tls.connect({
      socket: stream as net.Socket,
      secureContext: contextOf({ ca, cert, key }),
      ...tlsName(servername ?? host),
    });
    return await untilOpen(socket, 'secureConnect', signal);
  } catch (error) {
    const weakness = weakTlsMessage((error as Error).message);
    if (weakness !== null)
      throw new DialFault(weakness, 'certificate', weakTlsCode, address, null, { cause: error });
    // Node sets this only after it has checked a certificate. Otherwise it is empty, despite its type.
    const isUntrusted = Boolean(socket?.authorizationError);
    // Node's message lists the certificate's names, and the peer may be any service.
    if ((error as NodeJS.ErrnoException).code === 'ERR_TLS_CERT_ALTNAME_INVALID')
      (error as Error).message = `${servername ?? host} is not among the altnames of its certificate`;
    throw dialFault(error, isUntrusted ? 'certificate' : 'tls', { address });
  }
}
