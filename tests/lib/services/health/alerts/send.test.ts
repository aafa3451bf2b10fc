import { createServer, type Server } from 'node:http';
import net, { type AddressInfo } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { Secret } from '@/lib/config/secret';
import { send, type Addressed } from '@/lib/services/health/alerts/send';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';

const stops: (() => Promise<unknown>)[] = [];
afterEach(() => Promise.all(stops.splice(0).map((stop) => stop())));

async function listening(server: Server | net.Server): Promise<number> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  stops.push(() => new Promise((resolve) => server.close(resolve)));
  return (server.address() as AddressInfo).port;
}

const notice: Addressed = {
  status: 'firing',
  incident: '0123456789abcdef',
  event: 'opened',
  label: 'Orders <prod>',
  condition: {
    cluster: 'orders',
    kind: 'slowDisk',
    member: 'zk1',
    tone: 'danger',
    since: 0,
    text: sentenceOf({
      kind: 'slowDisk',
      tone: 'danger',
      member: 'zk1',
      since: 0,
      value: 1_501,
      against: 4,
      isCertain: true,
    }),
  },
};
const all = { clusters: null, least: 'warn' } as const;

test('a webhook gets structured alerts, and Slack gets text with markup escaped', async () => {
  const bodies: string[] = [];
  const port = await listening(
    createServer((request, response) => {
      let text = '';
      request.on('data', (chunk) => (text += chunk));
      request.on('end', () => {
        bodies.push(text);
        response.end('ok');
      });
    }),
  );
  const url = new Secret(`http://127.0.0.1:${port}/hook`);
  await send({ ...all, type: 'webhook', url }, [notice]);
  await send({ ...all, type: 'slack', url }, [notice]);
  const link = 'https://zk.example/c/orders/metrics?members=zk1';
  const linked = { ...notice, condition: { ...notice.condition, link } };
  await send({ ...all, type: 'webhook', url }, [linked]);
  await send({ ...all, type: 'slack', url }, [linked]);
  const [hook, slack, linkedHook, linkedSlack] = bodies.map((body) => JSON.parse(body));
  expect(linkedHook.alerts).toMatchObject([{ link, text: `${notice.condition.text} ${link}` }]);
  expect(linkedSlack.text).toBe(`${slack.text} ${link}`);
  expect(hook.alerts).toEqual([
    {
      status: 'firing',
      cluster: 'orders',
      kind: 'slowDisk',
      member: 'zk1',
      tone: 'danger',
      label: 'Orders <prod>',
      since: '1970-01-01T00:00:00.000Z',
      text: notice.condition.text,
      incident: '0123456789abcdef',
      event: 'opened',
    },
  ]);
  expect(slack.text).toBe(`Orders &lt;prod&gt;: ${notice.condition.text} (since 1970-01-01 00:00:00 UTC)`);
});

test('throws if the target responds with an error, so that the alert is retried', async () => {
  const port = await listening(createServer((_, response) => response.writeHead(500).end()));
  const url = new Secret(`http://127.0.0.1:${port}/hook`);
  await expect(send({ ...all, type: 'webhook', url }, [notice])).rejects.toThrow('status 500');
});

/** Sends the notice, and returns what the mail server received. */
async function mailed(from: string, to: string): Promise<string> {
  let sent = '';
  const port = await listening(
    net.createServer((socket) => {
      let isData = false;
      socket.write('220 here\r\n');
      socket.on('data', (chunk) => {
        const text = chunk.toString();
        sent += text;
        if (isData && !sent.endsWith('\r\n.\r\n')) return;
        const wasData = isData;
        isData = !wasData && text.startsWith('DATA');
        socket.write(isData ? '354 go on\r\n' : text.startsWith('QUIT') ? '221 bye\r\n' : '250 ok\r\n');
      });
    }),
  );
  const target = {
    ...all,
    type: 'email' as const,
    to: [to],
    from,
    smtp: `smtp://127.0.0.1:${port}`,
    username: null,
    password: null,
    requireTls: false,
  };
  await send(target, [{ ...notice, event: 'escalated' }]);
  return sent;
}

test.each([
  ['On call', 'On call'],
  ['"Ops, Team"', '"Ops, Team"'],
  ['zk@prod', '"zk@prod"'],
  ['ZK @ prod', '"ZK @ prod"'],
  ['ZK (prod', '"ZK (prod"'],
])('a sender and a recipient can have the name %s', async (name, written) => {
  const sent = await mailed(`${name} <zoodeck@example.org>`, `${name} <ops@example.org>`);
  expect(sent.match(/^(MAIL FROM|RCPT TO|From|To):.*/gm)).toEqual([
    'MAIL FROM:<zoodeck@example.org>',
    'RCPT TO:<ops@example.org>',
    `From: ${written} <zoodeck@example.org>`,
    `To: ${written} <ops@example.org>`,
  ]);
});

test('an e-mail names the problem in its subject', async () => {
  const sent = await mailed('zoodeck@example.org', 'ops@example.org');
  expect(sent).toContain('To: ops@example.org');
  expect(sent.replace(/=?\r\n */g, ' ')).toMatch(
    `Subject: Orders <prod>: Now critical: ${notice.condition.text.slice(0, 20)}`,
  );
});
