import { createServer } from 'node:tls';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { limitsPath, limitsText, noLimits, statsPath, unusedText } from '@/lib/protocol/quota';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { limitFacts, watchNearLimits } from '@/lib/services/health/diagnosis/facts/limit-facts';
import { sendFourLetterWord } from '@/lib/services/core/four-letter/send';
import { Secret } from '@/lib/config/secret';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';
import { caPem, clientKey, clientPem, memberKey, memberPem } from '../../../../support/tls-certificates';
import { until } from '../../../../support/wait';

/** The facts about limits that the console collects during its normal work. */

let dir: string;
let server: InProcessServer;
let host: ServicesHost;
beforeAll(async () => {
  dir = await tempDir('limits');
  server = await startInProcess(dir);
  host = startServices([cluster('c', [server.port])]);
});
afterAll(async () => {
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

test('records a large value once it was read, and quotas with their usage', async () => {
  const settings = findCluster('c');
  expect(limitFacts(settings, Date.now())).toMatchObject({ znodes: [], quotas: [], certificates: [] });
  const client = clusterSession(settings).use();
  await client.create('/blob', Buffer.alloc(1_000_000), openAcl, 'persistent');
  for (const path of ['/zookeeper/quota/blob', limitsPath('/blob'), statsPath('/blob')]) {
    const text = path.endsWith('limits')
      ? limitsText({ ...noLimits, count: 1, bytesHard: 5_000_000 })
      : unusedText;
    await client.create(path, Buffer.from(text), openAcl, 'persistent');
  }
  await client.exists('/blob');
  const facts = await until('quotas are read', () => {
    const now = limitFacts(settings, Date.now());
    return now.quotas.length > 0 ? now : undefined;
  });
  expect(facts.znodes).toMatchObject([{ path: '/blob', kind: 'value', value: 1_000_000 }]);
  expect(facts.quotas).toEqual([
    { path: '/blob', unit: 'znodes', used: 1, limit: 1 },
    { path: '/blob', unit: 'bytes', used: 1_000_000, limit: 5_000_000 },
  ]);
  await client.setData('/blob', null, -1);
  await client.exists('/blob');
  expect(limitFacts(settings, Date.now()).znodes).toEqual([]);

  await client.setData(limitsPath('/blob'), Buffer.from(limitsText({ ...noLimits, count: 9 })), -1);
  watchNearLimits(settings);
  const again = await until('a quota that was nearly used up is read again soon', () => {
    const { quotas } = limitFacts(settings, Date.now());
    return quotas.length === 1 ? quotas : undefined;
  });
  expect(again).toEqual([{ path: '/blob', unit: 'znodes', used: 1, limit: 9 }]);
});

test('records the expiry of the console’s certificate, and of a member’s after a connection', async () => {
  const secure = createServer({ cert: memberPem, key: memberKey }, (socket) => {
    socket.once('data', () => socket.end('imok'));
  });
  await new Promise<void>((resolve) => secure.listen(0, '127.0.0.1', resolve));
  const member = { host: '127.0.0.1', port: (secure.address() as AddressInfo).port };
  const tls = { ca: caPem, cert: clientPem, key: new Secret(clientKey), servername: null };
  const settings = cluster('secure', [member.port], { tls });
  const known = () =>
    limitFacts(settings, Date.now()).certificates.map((one) => [
      one.member,
      new Date(one.validity.to).getUTCFullYear(),
    ]);
  expect(known()).toEqual([[null, 2126]]);
  const options = { dialer: clusterDialer(settings), timeoutMs: 5_000, bytesMax: 100 };
  expect((await sendFourLetterWord(member, 'ruok', options)).text).toBe('imok');
  expect(known()).toEqual([
    [null, 2126],
    [`127.0.0.1:${member.port}`, 2126],
  ]);
  secure.close();
});
