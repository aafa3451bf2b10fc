import type { LookupAddress } from 'node:dns';
import net, { type LookupFunction } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { Member } from '@/lib/base/connection-string';
import { dialFault } from './dial-fault';
import { type Dialer, dialerOver, type Transport } from './dialer';
import { AddressTurns, lookup, ReachedAddresses } from './lookup';
import type { ConnectionTls } from './tls';
import { untilOpen } from './until-open';

/** The transports that need no jump host or proxy. */

/** Returns a custom socket to a member, for example through a tunnel. It must emit `connect` when it is open. */
export type Dial = (member: Member) => net.Socket;

/**
 * Connects directly. If all addresses of a name are tried, each but the last gets half of the timeout. Node's default
 * of 250 ms is too short for distant members.
 */
export function directly(resolve: LookupFunction = lookup): Transport {
  const reached = new ReachedAddresses(resolve);
  const turns = new AddressTurns(resolve);
  return async ({ host, port }, { withinMs, signal, onAddresses }) => {
    let address = net.isIP(host) === 0 ? null : host;
    const recording =
      (lookup: LookupFunction): LookupFunction =>
      (hostname, options, callback) =>
        lookup(hostname, options, (error, answer, family) => {
          if (error === null) address = addressesOf(answer);
          callback(error, answer, family);
        });
    // Given options, the constructor makes V8 create new object shapes each time, which only a full collection frees.
    const socket = new net.Socket().setNoDelay(true).connect({
      host,
      port,
      ...(onAddresses === undefined
        ? {
            lookup: recording(reached.lookup),
            autoSelectFamily: true,
            autoSelectFamilyAttemptTimeout: Math.ceil(withinMs / 2),
          }
        : { lookup: recording(turns.lookup(onAddresses)), autoSelectFamily: false }),
    });
    try {
      await untilOpen(socket, 'connect', signal);
    } catch (error) {
      throw dialFault(error, 'connection', { address, moved: reached.movedOf(host) });
    }
    if (address !== host) reached.note(host, socket.remoteAddress);
    return socket;
  };
}

const addressesOf = (answer: string | readonly LookupAddress[]): string =>
  typeof answer === 'string' ? answer : answer.map(({ address }) => address).join(', ');

/** Uses the sockets that the caller's `dial` function opens. */
export const through =
  (dial: Dial): Transport =>
  (member, { signal }) =>
    untilOpen(dial(member).setNoDelay(true), 'connect', signal);

export interface Dialling {
  readonly tls?: ConnectionTls | null;
  /** Opens the sockets. With `tls`, the client starts TLS on them, unless they are TLS sockets already. */
  readonly dial?: Dial;
  /** Opens the connections, instead of `dial` and `tls`. */
  readonly dialer?: Dialer;
}

export function dialerOf({ dialer, dial, tls = null }: Dialling): Dialer {
  if (dialer !== undefined) return dialer;
  if (dial === undefined) return dialerOver(directly(), { tls });
  return dialerOver(through(dial), { tls, isSecured: (stream) => stream instanceof TLSSocket });
}
