import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** A TCP relay between clients and a member, for tests that modify or break the traffic. */
export interface Relay {
  readonly port: number;
  /** Closes every connection now. */
  cut(): void;
  stop(): Promise<void>;
}

/**
 * `accept` receives each client and must forward the data itself. `open` connects that client to the member. From then
 * on, closing either connection closes the other.
 */
export async function startRelay(
  targetPort: number,
  accept: (client: Socket, open: () => Socket) => void,
  host = '127.0.0.1',
): Promise<Relay> {
  const sockets = new Set<Socket>();
  const cut = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  const server = createServer((client) =>
    accept(client, () => {
      const member = connect({ host, port: targetPort });
      for (const socket of [client, member]) {
        sockets.add(socket);
        socket.on('error', () => undefined);
        socket.on('close', () => {
          sockets.delete(socket);
          client.destroy();
          member.destroy();
        });
      }
      return member;
    }),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    cut,
    stop: () =>
      new Promise((resolve) => {
        cut();
        server.close(() => resolve());
      }),
  };
}
