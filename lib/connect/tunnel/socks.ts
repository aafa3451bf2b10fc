import type { Socket } from 'node:net';
import { memberName } from '@/lib/base/connection-string';
import type { Transport } from '@/lib/client/dialer';
import { directly } from '@/lib/client/transports';
import type { SocksSettings } from '@/lib/config/tunnel-schema';
import { abortable } from './abortable';
import { hopError, type NamedHop, toHopError, targetError } from './hop-error';

// The packages socks and ssh2 need no compiler and no `ssh` program.

/** Connects through a SOCKS5 proxy, which also resolves the members' names. */
export function throughSocks({ proxy, login }: SocksSettings): Transport {
  const hop: NamedHop = { kind: 'proxy', label: memberName(proxy) };
  const direct = directly();
  return async (target, { withinMs, signal }) => {
    const { SocksClient } = await import('socks');
    const socket = (await direct(proxy, { withinMs, signal }).catch((error: unknown) =>
      Promise.reject(toHopError(hop, error)),
    )) as Socket;
    try {
      const connecting = SocksClient.createConnection({
        command: 'connect',
        destination: { host: target.host, port: target.port },
        proxy: { ...proxy, type: 5, userId: login?.username, password: login?.password.reveal() },
        existing_socket: socket,
        timeout: 2 * withinMs,
      });
      return (await abortable(connecting, signal)).socket;
    } catch (error) {
      const hasReplied = socket.bytesRead > 0;
      socket.destroy();
      if (signal.aborted) throw hasReplied ? signal.reason : hopError(hop, 'silent');
      // Only the message is used: the library's error also holds the password.
      const { message } = error as Error;
      if (/authentication/i.test(message)) throw hopError(hop, 'proxyLogin');
      if (/NotAllowed/.test(message)) throw hopError(hop, 'proxyRule', { target: memberName(target) });
      if (!hasReplied || /invalid/i.test(message)) throw hopError(hop, 'closed', { why: message });
      throw targetError(hop, message);
    }
  };
}
