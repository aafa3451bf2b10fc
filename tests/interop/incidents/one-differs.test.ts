import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { cluster, startServices, type ServicesHost } from '../../support/console-host';
import { MixedEnsemble } from '../../support/ensemble-members';
import { linesOf } from '../../support/first-lines';
import { until } from '../../support/wait';

/** One member has different settings, and the network to another is slow. */

const eachWayMs = 100;
let ensemble: MixedEnsemble;
let host: ServicesHost;
let link: Server;
let far: string;

/** Forwards all data, and the end of the stream, with a delay. */
function late(from: Socket, to: Socket): void {
  from.on('data', (bytes) => setTimeout(() => to.write(bytes), eachWayMs));
  from.on('end', () => setTimeout(() => to.end(), eachWayMs));
  from.on('error', () => to.destroy());
}

beforeAll(async () => {
  ensemble = await MixedEnsemble.start({
    kinds: ['apache', 'apache', 'apache'],
    isSteady: true,
    configOf: (id) => ({ tickTime: id === 1 ? 400 : 500, initLimit: id === 1 ? 30 : 20 }),
  });
  link = createServer({ allowHalfOpen: true }, (client) => {
    const member = connect({ port: ensemble.member(2).port, host: '127.0.0.1', allowHalfOpen: true });
    late(client, member);
    late(member, client);
  });
  await new Promise<void>((resolve) => link.listen(0, '127.0.0.1', resolve));
  const { port } = link.address() as AddressInfo;
  far = `127.0.0.1:${port}`;
  host = startServices([cluster('shop', [ensemble.member(1).port, port, ensemble.member(3).port])]);
});
afterAll(async () => {
  await host?.stop();
  link?.close();
  await ensemble?.stop();
});

test('reports a mismatched setting and a slow network, each with its member', async () => {
  const found = await until('both are reported', async () => {
    const lines = await linesOf('shop');
    const line = (kind: string) => lines.find(({ problem }) => problem.kind === kind);
    const settings = line('settingsDiffer');
    const network = line('slowNetwork');
    return settings && network && { settings, network, count: lines.length };
  });
  const { settings, network, count } = found;
  expect(count).toBe(2);
  const odd = ensemble.member(1).address;
  expect(settings.english).toContain(
    `${odd} has tickTime 400, but the others have 500. Also different: initLimit`,
  );
  expect(settings.chinese).toContain(`${odd} 的 tickTime 为 400，其他服务器为 500`);
  expect(network.english).toMatch(new RegExp(`^${far} takes \\d+ ms to answer the console \\(other members`));
  expect(network.chinese).toContain(`${far} 响应控制台耗时`);
});
