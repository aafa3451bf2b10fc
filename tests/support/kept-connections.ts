import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** A relay between a proxy and the console that records which side closes a connection. */
export interface KeptConnections {
  readonly port: number;
  /** Connections that the proxy opened so far. */
  readonly opened: () => number;
  /** Connections that the console closed first. A proxy that sends its next request at that moment gets a reset. */
  readonly endedByConsole: () => number;
  stop(): Promise<void>;
}

export async function keptConnections(target: number): Promise<KeptConnections> {
  const sockets = new Set<Socket>();
  let opened = 0;
  let ended = 0;
  const server = createServer({ allowHalfOpen: true }, (proxy) => {
    opened += 1;
    const console = connect({ port: target, host: '127.0.0.1', allowHalfOpen: true });
    let isOver = false;
    proxy.once('end', () => (isOver = true));
    console.once('end', () => (ended += isOver ? 0 : 1));
    for (const [from, to] of [
      [proxy, console],
      [console, proxy],
    ] as const) {
      sockets.add(from);
      from.pipe(to);
      from.on('error', () => {
        isOver = true;
        to.destroy();
      });
      from.once('close', () => sockets.delete(from));
    }
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    opened: () => opened,
    endedByConsole: () => ended,
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        for (const socket of sockets) socket.destroy();
      }),
  };
}
