import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/**
 * Puts a member far away, as a tunnel does: the connection opens at once, but its data and its end arrive late.
 * `startRelay` would drop the data that is on its way when one side closes.
 */
export async function startDistantRelay(
  targetPort: number,
  roundTripMs: number,
): Promise<{ readonly port: number; stop(): void }> {
  const sockets = new Set<Socket>();
  const later = (step: () => unknown) => void setTimeout(step, roundTripMs / 2);
  function forward(from: Socket, to: Socket): void {
    sockets.add(from);
    from.on('data', (chunk) => later(() => to.write(chunk)));
    from.on('end', () => later(() => to.end()));
    from.on('error', () => later(() => to.destroy()));
    from.on('close', () => sockets.delete(from));
  }
  const options = { allowHalfOpen: true, noDelay: true };
  const server = createServer(options, (client) => {
    const member = connect({ ...options, host: '127.0.0.1', port: targetPort });
    forward(client, member);
    forward(member, client);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    stop() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
