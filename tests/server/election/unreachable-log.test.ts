import { expect, test } from 'vitest';
import { UnreachableLog } from '@/server/election/unreachable-log';

test('logs each member and reason once, and again after the member was reached', () => {
  const lines: string[] = [];
  const log = new UnreachableLog((line) => lines.push(line));
  const addresses = [{ host: '2001:db8::2', port: 3888 }];
  const noRoute = 'connect EHOSTUNREACH 2001:db8::2:3888';
  for (let count = 0; count < 50; count += 1) {
    log.failed(2, addresses, noRoute);
    log.failed(2, addresses, `no answer within ${count} ms`);
    log.failed(3, [{ host: 'zk3', port: 3888 }], 'getaddrinfo EAI_AGAIN zk3');
  }
  log.reached(2);
  log.failed(2, addresses, noRoute);
  const two = 'Cannot open channel to 2 at election address /[2001:db8::2]:3888';
  const first = `${two}: NoRouteToHostException: No route to host. Server 2 cannot be reached: ${noRoute}.`;
  expect(lines).toEqual([
    first,
    `${two}: SocketTimeoutException: Connect timed out. Server 2 cannot be reached: no answer within 0 ms.`,
    'Cannot open channel to 3 at election address zk3:3888: UnknownHostException: Failed to resolve address: zk3. Server 3 cannot be reached: getaddrinfo EAI_AGAIN zk3.',
    first,
  ]);
});
