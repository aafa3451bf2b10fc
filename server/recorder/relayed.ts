import net from 'node:net';
import type { OpenSocket } from '@/server/transport/socket-transport';

/**
 * Connects through the console's tunnel (`lib/services/history/recorder/relay.ts`). A leader never sends first, so the
 * first data is only the relay's reply.
 */
export const relayed =
  (relay: string): OpenSocket =>
  ({ host, port }, opened) => {
    const socket = net.connect(relay);
    socket.write(`${host} ${port}\n`);
    return socket.once('data', (answer: Buffer) => {
      const fault = answer.toString().trim();
      if (fault === '') opened();
      else socket.destroy(new Error(fault));
    });
  };
