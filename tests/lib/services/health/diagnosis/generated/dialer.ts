import { Duplex } from 'node:stream';
import { DialFault } from '@/lib/client/dial-fault';
import type { Dialer } from '@/lib/client/dialer';
import type { Reply } from './answers';

/** The only fake part of a simulated console: its sockets. */

const codes = {
  refused: 'ECONNREFUSED',
  timeout: 'ETIMEDOUT',
  hangs: 'ETIMEDOUT',
  closes: 'ECONNRESET',
  noAddress: 'ENOTFOUND',
};

/** `open` is called for each connection, and returns the reply to each word on it. */
export function dialerOf(open: () => (word: string) => Reply): Dialer {
  return {
    async connect() {
      const replyTo = open();
      const first = replyTo('srvr');
      if ('failure' in first) {
        // A timeout after the connection was accepted is reported like one in the TLS handshake, without the wait.
        const step = first.failure === 'hangs' ? 'tls' : 'connection';
        throw new DialFault(first.failure, step, codes[first.failure], null, null, {});
      }
      return new Duplex({
        read: () => undefined,
        write(word: Buffer, _, done) {
          const reply = replyTo(String(word));
          if ('text' in reply) this.push(reply.text);
          this.push(null);
          done();
        },
      });
    },
  };
}
