import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { kdcLink } from '@/lib/sasl/kerberos/kdc-link';
import type { Krb5Config } from '@/lib/sasl/kerberos/krb5-conf';

test('skips a KDC whose name does not resolve', async () => {
  const echo = createSocket('udp4').on('message', (bytes, from) => echo.send(bytes, from.port, from.address));
  onTestFinished(() => void echo.close());
  await once(echo.bind(0, '127.0.0.1'), 'listening');
  const { port } = echo.address();
  // The name is too long for DNS, so the lookup fails without querying any server.
  const kdcs = ['x'.repeat(300), '127.0.0.1'].map((host) => ({ host, port, isTcpOnly: false }));
  const config = {
    kdcs: new Map([['TEST', kdcs]]),
    unsupportedKdcs: new Map(),
    udpBytesMax: 1_000,
  } as Partial<Krb5Config> as Krb5Config;
  expect(await kdcLink(() => config)('TEST', Buffer.from('request'))).toEqual({
    bytes: Buffer.from('request'),
    from: `127.0.0.1:${port} over UDP`,
  });
});
