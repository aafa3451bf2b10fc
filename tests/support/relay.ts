import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** A TCP relay between clients and a member, for tests that modify or break the traffic. */
export interface Relay {
  readonly port: number;
  /** Closes every connection now. */
  cut(): void;
  stop(): Promise<void>;
}

type Accept = (client: Socket, open: () => Socket) => void;

interface Target {
  readonly host: string;
  readonly port: number;
}

/**
 * `accept` receives each client and must forward the data itself. `open` connects that client to the member. From then
 * on, closing either connection closes the other.
 */
export function startRelay(targetPort: number, accept: Accept, host = '127.0.0.1'): Promise<Relay> {
  return listen(() => ({ host, port: targetPort }), accept);
}

/** Passes each connection to the next of these members, as a load balancer does. With one member, it is a port-forward. */
export function startForwarder(members: readonly Target[]): Promise<Relay> {
  let turn = 0;
  return listen(
    () => members[turn++ % members.length]!,
    (client, open) => void client.setNoDelay().pipe(open().setNoDelay()).pipe(client),
  );
}

async function listen(nextTarget: () => Target, accept: Accept): Promise<Relay> {
  const sockets = new Set<Socket>();
  const cut = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  const server = createServer((client) =>
    accept(client, () => {
      const { host, port } = nextTarget();
      const member = connect({ host, port });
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
