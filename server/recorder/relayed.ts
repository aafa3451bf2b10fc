import net from 'node:net';
import type { OpenSocket } from '@/server/transport/socket-transport';

/** Connects through the console's tunnel (`lib/services/history/recorder/relay.ts`). A leader never speaks first, so the answer comes alone. */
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
