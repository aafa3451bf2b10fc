import net from 'node:net';

/** A proxy to a member that can hold back requests without losing them, so that work stays in progress. */
export async function startGate(memberPort: number) {
  const sockets = new Set<net.Socket>();
  let hold: { text: string; reached: () => void; released: Promise<void> } | null = null;
  const server = net.createServer((client) => {
    const member = net.connect(memberPort, '127.0.0.1');
    for (const socket of [client, member]) {
      sockets.add(socket);
      socket.on('error', () => undefined).on('close', () => [client, member].forEach((one) => one.end()));
    }
    let queue = Promise.resolve();
    client.on('data', (chunk) => {
      queue = queue.then(async () => {
        if (hold !== null && chunk.includes(hold.text)) {
          hold.reached();
          await hold.released;
        }
        member.write(chunk);
      });
    });
    member.pipe(client);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as net.AddressInfo).port,
    /** Holds each connection from its first request that contains the text. */
    holdAt(text: string) {
      let release!: () => void;
      const released = new Promise<void>((resolve) => (release = resolve));
      const reached = new Promise<void>((resolve) => (hold = { text, reached: resolve, released }));
      return { reached, release };
    },
    stop() {
      for (const socket of sockets) socket.destroy();
      server.close();
    },
  };
}
