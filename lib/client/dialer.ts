import type { Duplex } from 'node:stream';
import type { Member } from '@/lib/base/connection-string';
import { dialFault, isDialFault } from './dial-fault';
import { runAfter } from './run-after';
import { type ConnectionTls, secured } from './tls';

/**
 * Callers open connections through a `Dialer`, and need to know neither the transport nor the TLS settings. A `Transport` is
 * a transport to an address, direct or tunnelled. `dialerOver` adds TLS, the timeout and a common error type to it.
 */

export interface Connecting {
  /** Whether to use TLS. Defaults to the setting for the members' client ports. */
  readonly tls?: boolean;
  /** The timeout for name resolution, connecting and the TLS handshake together. */
  readonly withinMs: number;
  /** Measures `withinMs` instead of a plain timer. Returns a function that cancels it. */
  readonly timer?: (forMs: number, expire: () => void) => () => void;
  /** Aborts the attempt. */
  readonly signal?: AbortSignal;
  /**
   * Receives the number of addresses that the host name has. If this is set, each attempt tries one address, in
   * rotation. Otherwise an attempt tries all of them.
   */
  readonly onAddresses?: (count: number) => void;
}

export interface Dialer {
  /** Resolves with an open stream, after the TLS handshake if there is one. Rejects with a `DialFault`. */
  connect(target: Member, how: Connecting): Promise<Duplex>;
}

/** Opens a stream to an address. When `signal` is aborted, it must reject at once and leave nothing open. */
export type Transport = (
  target: Member,
  how: Pick<Connecting, 'withinMs' | 'onAddresses'> & { readonly signal: AbortSignal },
) => Promise<Duplex>;

export interface DialerOptions {
  /** The settings for all TLS connections. Null if the members' client ports do not use TLS. */
  readonly tls: ConnectionTls | null;
  /** Whether the transport's stream already uses TLS to the member. */
  readonly isSecured?: (stream: Duplex) => boolean;
  /** Receives each connection when it is open. */
  readonly onOpen?: (target: Member, stream: Duplex) => void;
}

export function dialerOver(
  transport: Transport,
  { tls, isSecured = () => false, onOpen }: DialerOptions,
): Dialer {
  return {
    async connect(target, { withinMs, signal, onAddresses, timer = runAfter, ...how }) {
      const controller = new AbortController();
      const end = () => controller.abort(signal?.reason);
      const cancel = timer(withinMs, () => controller.abort(timeoutError(withinMs)));
      if (signal?.aborted === true) end();
      signal?.addEventListener('abort', end);
      let opened: Duplex | null = null;
      try {
        opened = await transport(target, { withinMs, onAddresses, signal: controller.signal });
        const needsTls = (how.tls ?? tls !== null) && !isSecured(opened);
        const stream = needsTls ? await secured(opened, tls, target.host, controller.signal) : opened;
        onOpen?.(target, stream);
        return stream;
      } catch (error) {
        opened?.destroy();
        throw isDialFault(error) ? error : dialFault(error, 'connection');
      } finally {
        cancel();
        signal?.removeEventListener('abort', end);
      }
    },
  };
}

const timeoutError = (withinMs: number): Error =>
  Object.assign(new Error(`no connection within ${withinMs} ms`), { code: 'ETIMEDOUT' });
