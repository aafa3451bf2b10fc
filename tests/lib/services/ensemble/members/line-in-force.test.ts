import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { settingInForce } from '@/lib/services/ensemble/members/line-in-force';
import { cluster } from '../../../../support/console-host';

test('reads a setting from the shared AdminServer of members on one host', async () => {
  const server = createServer((request, response) => {
    const command = request.url!.split('/').at(-1)!;
    const reply = {
      configuration: { client_port: 2182 },
      initial_configuration: { initial_configuration: 'reconfigEnabled=false\nenforceQuota=true\n' },
    }[command];
    response.end(JSON.stringify({ command, error: null, ...reply }));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const adminServer = `http://{host}:${(server.address() as AddressInfo).port}/commands`;
  const pair = { ...cluster('pair', [2181, 2182]), adminServer };
  try {
    expect(await settingInForce(pair, 'reconfigEnabled')).toBe('off');
    // The other member did not answer.
    expect(await settingInForce(pair, 'enforceQuota')).toBe('unknown');
  } finally {
    await new Promise((resolve) => server.close(resolve));
  }
});
