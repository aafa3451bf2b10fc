import { createServer, type AddressInfo, type Server } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import type { RecorderView } from '@/lib/api/recorder';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { startMember, type Member } from '../support/member';
import { freePorts } from '../support/ports';
import * as certificates from '../support/tls-certificates';
import { until } from '../support/wait';

/** Tests the reasons why the recorder cannot follow a leader. The page uses them to say what to do. */

let member: Member;
let host: ServicesHost;
const servers: Server[] = [];

async function listening(server: Server): Promise<number> {
  servers.push(server);
  await new Promise<void>((done) => void server.listen(0, '127.0.0.1', done));
  return (server.address() as AddressInfo).port;
}

beforeAll(async () => {
  member = await startMember('zoodeck');
  const [closed] = await freePorts(1);
  const ending = await listening(createServer((socket) => socket.on('error', () => undefined).end()));
  const secured = await listening(
    createTlsServer({ cert: certificates.memberPem, key: certificates.memberKey }, (socket) =>
      socket.end(),
    ).on('tlsClientError', () => undefined),
  );
  const at = (id: string, port: number, isFixed = false) => {
    const quorum = [{ host: '127.0.0.1', port }];
    return cluster(id, [member.port], {
      history: { ...defaultHistorySettings, quorum, recorder: isFixed ? false : null },
    });
  };
  host = startServices([
    at('closed', closed!),
    at('ending', ending),
    at('secured', secured),
    at('fixed', 1, true),
  ]);
});
afterAll(async () => {
  await host?.stop();
  await member?.stop();
  for (const server of servers) server.close();
});

const view = async (id: string): Promise<RecorderView> => (await callRoute(recorder.GET, 'GET', id)).body;
const turn = (id: string, on: boolean) => callRoute(recorder.PUT, 'PUT', id, { body: { on } });

test.each([
  ['ending', 'refused'],
  ['secured', 'tls'],
])('the quorum port of the cluster "%s" is reported with the fault %s', async (id, fault) => {
  await turn(id, true);
  await until(`the fault ${fault}`, async () => ((await view(id)).fault === fault ? true : undefined));
  await turn(id, false);
  expect(await view(id)).toMatchObject({ state: 'off', fault: null });
});

test('falls back to a watch if the quorum port is closed', async () => {
  await turn('closed', true);
  await until('the fault', async () => ((await view('closed')).fault === 'closed' ? true : undefined));
  const reported = await until('a watch records', async () => {
    const one = await view('closed');
    return one.source === 'watch' && one.state === 'level' ? one : undefined;
  });
  expect(reported).toMatchObject({ fault: 'closed', addresses: [expect.stringMatching(/^127/)] });
});

test('the page cannot override a recorder setting from the configuration file', async () => {
  expect(await view('fixed')).toMatchObject({ state: 'off', isConfigured: true });
  expect(await turn('fixed', true)).toMatchObject({ status: 400, body: { error: { code: 'BAD_REQUEST' } } });
});
