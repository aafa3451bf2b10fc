import { createServer as createHttp } from 'node:http';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import tls from 'node:tls';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { memberKinds, startMember, type Member } from '../support/member';
import { createChildren, otherClient } from '../support/other-client';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy';
import { removeDir, tempDir } from '../support/temp';
import * as certificates from '../support/tls-certificates';
import { navigate } from './navigation';
import { fleetRow, problemsOn, liveIndicator } from './pages';

// Tests how the pages report misbehaving members and unusual trees: which member is affected, and what to do.
const aheadMs = 2 * 3_600_000;
let console: RunningConsole;
let browser: Browser;
let home: string;
const stops: (() => Promise<unknown>)[] = [];
const members = new Map<string, Member>();
const clients = new Map<string, ZooKeeperClient>();
let narrow: TcpProxy;

async function listening(server: Server): Promise<string> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const sockets = new Set<{ destroy(): void }>();
  server.on('connection', (socket) => sockets.add(socket));
  stops.push(async () => {
    for (const socket of sockets) socket.destroy();
    await new Promise((resolve) => server.close(resolve));
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** The addresses of non-ZooKeeper servers that listen in place of a member, by kind. */
const strangers = new Map<string, string>();

beforeAll(async () => {
  home = await tempDir('edges');
  const skew = path.join(home, 'skew.cjs');
  await writeFile(skew, `const now = Date.now;\nDate.now = () => now() + ${aheadMs};\n`);
  const started = await Promise.all([
    ...memberKinds.map((kind) => startMember(kind)),
    startMember('zoodeck', { flags: [`--require=${skew}`] }),
    startMember('apache', { config: { '4lw.commands.whitelist': 'srvr' } }),
  ]);
  for (const [index, name] of ['apache', 'zoodeck', 'ahead', 'refusing'].entries()) {
    members.set(name, started[index]!);
    clients.set(name, otherClient(started[index]!.port, 30_000));
  }
  narrow = await startTcpProxy(members.get('apache')!.port);
  strangers.set('http', await listening(createHttp((_, response) => response.end('no'))));
  strangers.set('hung', await listening(createServer(() => undefined)));
  const pair = { cert: certificates.memberPem, key: certificates.memberKey };
  strangers.set('tls', await listening(tls.createServer(pair)));
  strangers.set(
    'bytes',
    await listening(
      createServer((socket) => void socket.on('error', () => undefined).end(Buffer.alloc(600, 0xa7))),
    ),
  );
  const good = members.get('apache')!.address;
  const line = (id: string, ...addresses: string[]) => `  - { id: ${id}, connect: "${addresses.join(',')}" }`;
  const config = [
    'clusters:',
    ...[...members].map(([id, { address }]) => line(id, address)),
    ...[...strangers].map(([id, address]) => line(id, good, address)),
    ...[...strangers].map(([id, address]) => line(`only-${id}`, address)),
    line('mixed', good, members.get('zoodeck')!.address),
    line('away', '127.0.0.1:1'),
    line('narrow', `127.0.0.1:${narrow.port}`),
    '',
  ].join('\n');
  console = await startConsole({ config });
  browser = await sharedBrowser();
});
afterAll(async () => {
  for (const client of clients.values()) client.close();
  await closePages();
  await console?.stop();
  for (const stop of stops) await stop();
  await narrow?.stop();
  await Promise.all([...members.values()].map((member) => member.stop()));
  await removeDir(home);
});

async function inPage(
  work: (page: Page) => Promise<void>,
  options: { expected?: readonly RegExp[]; script?: string } = {},
): Promise<void> {
  const { page, faults, close } = await openPage(browser, {}, options.expected);
  if (options.script !== undefined) await page.addInitScript(options.script);
  try {
    await work(page);
    expect(faults).toEqual([]);
  } finally {
    await close();
  }
}

const go = (page: Page, address: string) => navigate(page, `${console.url}${address}`);
const blind = (page: Page) => page.locator('section').filter({ hasText: 'What the console cannot read' });

describe('wrong, unreachable or restricted members', () => {
  const words: Readonly<Record<string, RegExp>> = {
    http: /speaks HTTP, not ZooKeeper’s protocol: .* name the clientPort instead/,
    hung: /did not answer within 2000 ms: it hangs/,
    tls: /did not answer within 2000 ms: it hangs, or speaks another protocol \(TLS, HTTP\)/,
    bytes: /answers with bytes that are not ZooKeeper’s: .* name the clientPort instead/,
  };

  test.each(Object.keys(words))(
    'names a member of kind %s and gives advice, next to a healthy member',
    async (name) => {
      const address = strangers.get(name)!;
      await inPage(async (page) => {
        await go(page, pagePaths.members(name));
        const reported = blind(page).getByText(words[name]!).first();
        await reported.waitFor();
        expect(await reported.innerText()).toContain(address);
        await page.getByText(members.get('apache')!.address).first().waitFor();
        await go(page, pagePaths.tree(name, '/'));
        await page
          .getByRole('treeitem')
          .filter({ hasText: /^zookeeper/ })
          .waitFor();
        await go(page, pagePaths.sessions(name));
        await page.getByText(address).first().waitFor();
        await page
          .getByRole('grid', { name: 'Sessions' })
          .getByText(members.get('apache')!.address)
          .first()
          .waitFor();
      });
    },
  );

  test.each([
    ['only-http', /speaks HTTP, not ZooKeeper’s protocol: .* name the clientPort instead/],
    ['only-tls', /closed the connection without opening a session: it may expect TLS/],
    ['only-bytes', /sent bytes that are not ZooKeeper's/],
    ['only-hung', /did not open a session within/],
  ])('%s: the tree explains why there is no session', async (name, reason) => {
    await inPage(
      async (page) => {
        await go(page, pagePaths.tree(name, '/'));
        const reported = page.getByText(reason).first();
        await reported.waitFor();
        expect(await reported.innerText()).toContain(strangers.get(name.slice('only-'.length)));
      },
      { expected: [/50[34]/] },
    );
  });

  test('the start page shows for each cluster which members are up and which are down', async () => {
    await inPage(async (page) => {
      await go(page, '/');
      const cluster = (id: string) => fleetRow(page, id);
      await cluster('apache').getByText('1 of 1 up').waitFor();
      await cluster('hung').getByText('1 of 2 up').waitFor();
      await cluster('hung').getByText(strangers.get('hung')!).first().waitFor();
      await cluster('away').getByText('127.0.0.1:1 does not answer').waitFor();
    });
  });

  test('the pages claim nothing about members that return no information', async () => {
    await inPage(
      async (page) => {
        await go(page, pagePaths.members('away'));
        await page.getByRole('region', { name: 'Members' }).getByText('Down', { exact: true }).waitFor();
        await blind(page).getByText('127.0.0.1:1 refuses connections.').waitFor();
        expect(await page.getByText(/^(All members|No member is slower than the others)/).count()).toBe(0);
        // No zoo.cfg setting helps with a member that is down.
        expect(await page.getByText('4lw.commands.whitelist').count()).toBe(0);
        await go(page, pagePaths.sessions('away'));
        await page.getByText('Sessions could not be loaded').waitFor();
        await go(page, pagePaths.changes('away'));
        await page.getByRole('main').getByText('Disconnected from the cluster').waitFor();
        await go(page, pagePaths.metrics('away'));
        await page.getByText('check the members on the Overview.').waitFor();
        await go(page, pagePaths.members('refusing'));
        await blind(page).getByText('mntr is not allowed.').waitFor();
      },
      { expected: [/503/] },
    );
  });

  test('reports members of two ensembles in one connection string', async () => {
    await inPage(async (page) => {
      await go(page, pagePaths.overview('mixed'));
      await page.getByRole('status').getByText('These members do not belong to one ensemble').waitFor();
      const reported = problemsOn(page, 'strangers');
      await reported.getByRole('button').first().click();
      await reported.getByText(members.get('apache')!.address).first().waitFor();
      const detail = await reported.innerText();
      for (const name of ['apache', 'zoodeck']) expect(detail).toContain(members.get(name)!.address);
    });
  });

  test('a four-letter word that is not whitelisted shows the zoo.cfg line that allows it', async () => {
    await inPage(async (page) => {
      await go(page, pagePaths.members('refusing'));
      await blind(page).getByText('4lw.commands.whitelist=srvr, mntr').waitFor();
      await go(page, pagePaths.sessions('refusing'));
      await page
        .getByText(/4lw\.commands\.whitelist=srvr, mntr, cons, dump/)
        .first()
        .waitFor();
    });
  });
});

describe.each(memberKinds)('a tree on %s', (kind) => {
  const client = () => clients.get(kind)!;

  test('labels null data and unreadable children', async () => {
    await client().create('/odd', null, openAcl, 'persistent');
    await client().create('/odd/null', null, openAcl, 'persistent');
    await client().create('/odd/closed', Buffer.from('x'), openAcl, 'persistent');
    const nobody = [{ scheme: 'digest', id: `nobody:${'A'.repeat(27)}=`, perms: 31 }];
    await client().setACL('/odd/closed', nobody, 0);
    await inPage(
      async (page) => {
        // The znode opens on its Children tab, because it has no value to show.
        await go(page, pagePaths.tree(kind, '/odd'));
        const panel = page.getByRole('tabpanel');
        await panel.getByText('closed').first().waitFor();
        await panel.getByText('no READ').waitFor();
        await panel.getByText('null', { exact: true }).first().waitFor();
        await go(page, pagePaths.tree(kind, '/odd/null'));
        await page.getByText('This znode has no value (null)').waitFor();
        await go(page, pagePaths.tree(kind, '/odd/closed'));
        await page.getByText('The ACL of this znode does not let the console read it.').waitFor();
        // Apache 3.8.0 still returns the Stat to everybody.
        if (kind === 'zoodeck') return;
        await page.getByRole('tab', { name: 'Stat' }).click();
        await page.getByText('dataLength').waitFor();
      },
      { expected: [/403/] },
    );
  });
});

test('a page without a session recovers by itself once the session is back', async () => {
  await inPage(
    async (page) => {
      await go(page, pagePaths.tree('narrow', '/'));
      const child = page.getByRole('treeitem').filter({ hasText: /^zookeeper/ });
      await child.waitFor();
      narrow.refuse(true);
      narrow.cut();
      await page.reload();
      const fault = page.getByText('The console has no session with the cluster').first();
      await fault.waitFor();
      narrow.refuse(false);
      await child.waitFor();
      await page.getByRole('region', { name: '/', exact: true }).waitFor();
      await fault.waitFor({ state: 'detached' });
    },
    { expected: [/503/] },
  );
});

test('explains a child list that exceeds the packet limit, and does not request it again', async () => {
  const client = clients.get('apache')!;
  await client.create('/wide', null, openAcl, 'persistent');
  await createChildren(
    client,
    '/wide',
    Array.from({ length: 20_000 }, (_, index) => `child-${index}`),
  );
  await inPage(
    async (page) => {
      await go(page, pagePaths.tree('narrow', '/'));
      await page.getByRole('treeitem').filter({ hasText: /^wide/ }).waitFor();
      narrow.cutAboveBytes(100_000);
      await page.goto(`${console.url}${pagePaths.tree('narrow', '/wide')}`);
      await page.getByRole('tab', { name: /Children/ }).click();
      await page
        .getByText(/20000 children of \/wide .*jute\.maxbuffer.*not requested again/)
        .first()
        .waitFor();
      const cuts = narrow.cutsAbove();
      expect(cuts).toBeLessThan(3);
      await page.reload();
      await page
        .getByText(/20000 children of \/wide ended the connection/)
        .first()
        .waitFor();
      expect(narrow.cutsAbove()).toBe(cuts);
      narrow.cutAboveBytes(null);
    },
    { expected: [/413|503|504/] },
  );
});

describe('clock skew', () => {
  test('shows a time from a member’s fast clock as in the future, not as just now', async () => {
    await clients.get('ahead')!.create('/early', null, openAcl, 'persistent');
    await inPage(async (page) => {
      await go(page, pagePaths.tree('ahead', '/early'));
      await page.getByRole('tab', { name: 'Stat' }).click();
      await page
        .getByText(/^\(in [12] h\)$/)
        .first()
        .waitFor();
    });
  });

  test('a slow browser clock does not produce wrong relative times', async () => {
    const script = `const now = Date.now; Date.now = () => now() - ${aheadMs};`;
    await inPage(
      async (page) => {
        await go(page, pagePaths.sessions('zoodeck'));
        await liveIndicator(page, 'asOf').click();
        await page
          .getByText(/\d s ago|\(now\)/)
          .first()
          .waitFor();
        expect(await page.getByText(/\d h ago|in \d+ h/).count()).toBe(0);
      },
      { script },
    );
  });
});
