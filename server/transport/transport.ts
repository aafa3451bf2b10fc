import type { Socket } from 'node:net';

/** Sockets between members, for the election and quorum ports. This interface hides TLS and SASL from the protocols. */

export interface Address {
  readonly host: string;
  /** 1 to 65535. */
  readonly port: number;
}

export interface Attempt {
  /** After this, neither callback is called. */
  cancel(): void;
}

export interface AuthCallbacks {
  /** The socket is paused, and any data after the authentication is still unread. */
  passed(): void;
  failed(reason: string): void;
}

export interface PeerTransport {
  /** Tries the addresses in order, all within `timeoutMs`. The time to fetch a Kerberos ticket does not count. */
  connect<To extends Address>(
    addresses: readonly To[],
    timeoutMs: number,
    connected: (socket: Socket, address: To) => void,
    failed: (reason: string) => void,
  ): Attempt;
  /** Listens on every address. Calls `failed` if one cannot be bound. */
  listen(
    addresses: readonly Address[],
    accepted: (socket: Socket) => void,
    failed: (error: Error) => void,
  ): { close(): void };
  /** Authenticates to the dialled server. Passes at once if no authentication is configured. */
  prove(socket: Socket, verdict: AuthCallbacks): void;
  /** Authenticates the member that connected. */
  verify(socket: Socket, verdict: AuthCallbacks): void;
}

/** Rotates the addresses so that `last` is at the end. */
export function startingAfter<To extends Address>(addresses: readonly To[], last: To): readonly To[] {
  const next = addresses.indexOf(last) + 1;
  return [...addresses.slice(next), ...addresses.slice(0, next)];
}

export function remoteOf(socket: Socket): string {
  return `${socket.remoteAddress ?? 'somewhere'}:${socket.remotePort ?? 0}`;
}
