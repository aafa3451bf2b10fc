import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { dispatcherFor, fetch } from '@/lib/connect/http/dispatchers';
import { caPem, memberKey, memberPem } from '../../../support/tls-certificates';

test('a server that prefers HTTP/2 is still asked over HTTP/1.1', async () => {
  const options = { cert: memberPem, key: memberKey, allowHTTP1: true };
  const server = createSecureServer(options, (request, response) => response.end(request.httpVersion));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = new URL(`https://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const dispatcher = dispatcherFor(url, null, [caPem]);
  onTestFinished(async () => {
    await dispatcher.destroy();
    server.close();
  });
  const response = await fetch(url, { dispatcher });
  expect(await response.text()).toBe('1.1');
});
