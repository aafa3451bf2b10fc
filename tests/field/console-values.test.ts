import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { newDraft, storedOf } from '@/components/node/value/draft';
import { openValue } from '@/components/node/value/open-value';
import type { LocksResponse } from '@/lib/api/locks';
import { sharedPage } from '../e2e/navigation';
import { pageUrl, valueText } from '../e2e/pages';
import { openPage } from '../support/browser';
import { fieldCases } from '../support/field-cases.ts';
import { ask, browser, cluster, create, found, inTree, running, slow } from './values-scene';

/** Values and names that other programs write: read in the browser, and found by the search. */

const folder = path.join(fieldCases, 'console');

const visit = sharedPage(() => openPage(browser));
const read = (at: string, look: (page: Page) => Promise<void>) =>
  visit(pageUrl(running.url, cluster, 'tree', at), look);

async function expectShown(page: Page, at: string, parts: readonly string[]): Promise<void> {
  const text = valueText(page, at);
  await text.waitFor();
  for (const part of parts) await expect.poll(() => text.innerText(), slow).toContain(part);
}

const stored = (name: string): Buffer => {
  const file = readdirSync(path.join(folder, name)).find((one) => one.startsWith('value'))!;
  return readFileSync(path.join(folder, name, file));
};
const made = new Set<string>();
const namesOf = (name: string): string[] => {
  const file = readdirSync(path.join(folder, name)).find((one) => one.startsWith('name'))!;
  return readFileSync(path.join(folder, name, file), 'utf8')
    .split('\n')
    .filter(Boolean);
};

/**
 * Values that are decoded by the path at which a product stores them. Each row has the file, the path, the expected
 * text and a search term.
 */
const kept: Readonly<Record<string, readonly (readonly [string, string, readonly string[], string])[]>> = {
  'value-flink-leader': [
    [
      'value.bin',
      '/flink/default/leader/dispatcher/connection_info',
      ['akka.tcp://flink@jm1.example:6123/user/rpc/jobmanager_2', '5f2c1d84-9a3e-4b71-8c06-d2e7f4a19b35'],
      '5f2c1d84-9a3e',
    ],
  ],
  'value-java-standard-classes': [
    ['uuid.bin', '/java/uuid', ['5f2c1d84-9a3e-4b71-8c06-d2e7f4a19b35'], '5f2c1d84-9a3e'],
    ['list-of.bin', '/java/list-of', ['"blue"', '"spare"'], '"spare"'],
    ['map-of.bin', '/java/map-of', ['"host": "w3.example"'], '"host": "w3'],
    ['map-by-integer.bin', '/java/map-by-integer', ['"7": "blue"'], '"7": "blue"'],
    ['big-decimal.bin', '/java/big-decimal', ['19.90'], '19.90'],
    ['local-date-time.bin', '/java/local-date-time', ['2025-11-03T09:30'], '2025-11-03T09:30'],
    ['instant.bin', '/java/instant', ['2025-11-03T08:53:20Z'], '08:53:20Z'],
  ],
  'value-nifi-state': [
    [
      'value.bin',
      '/nifi/components/5f2c1d84-019a-1000-9a3e-4b718c06d2e7',
      ['"listing.timestamp": "1762160000123"'],
      'timestamp": "1762160000123',
    ],
  ],
  'value-pulsar-managed-ledger': [
    [
      'value.bin',
      '/managed-ledgers/shop/eu/persistent/orders',
      ['"ledgerId": 4711', '"entries": 50000'],
      '4788',
    ],
    [
      'packed.bin',
      '/managed-ledgers/shop/eu/persistent/packed',
      ['"ledgerId": 4711', '"size": 7340032'],
      '4788',
    ],
    [
      'cursor.bin',
      '/managed-ledgers/shop/eu/persistent/orders/billing',
      ['"markDeleteLedgerId": 4788'],
      'markDelete',
    ],
  ],
  'value-storm-supervisor': [
    [
      'value.bin',
      '/storm/supervisors/8c1f0d2e-2b64-4d0e-9a57-3f1a6f6d9b20-10.0.0.23',
      ['"hostname": "sup3.example"', '6700', '6701', '"version": "2.6.2"'],
      'sup3.example',
    ],
  ],
  'value-zip-one-entry': [
    [
      'value.bin',
      '/ignite/value',
      ['"host": "ig3.example"', '"port": 47500', '"zone": "eu-7341"'],
      'eu-7341',
    ],
    ['text.bin', '/ignite/text', ['"host": "ig3.example"', '"port": 47500', '"zone": "eu-7341"'], 'eu-7341'],
  ],
};

test.each(Object.entries(kept))('%s', async (name, files) => {
  for (const [file, at] of files) await createWithParents(at, readFileSync(path.join(folder, name, file)));
  for (const [, at, shown, sought] of files) {
    await read(at, (page) => expectShown(page, at, shown));
    expect(await found(sought, 'value', at)).toContain(at);
  }
});

async function createWithParents(at: string, data: Buffer): Promise<void> {
  const parts = at.split('/').slice(1);
  for (let depth = 1; depth < parts.length; depth += 1) {
    const parent = `/${parts.slice(0, depth).join('/')}`;
    if (made.has(parent)) continue;
    await create(parent, Buffer.alloc(0));
    made.add(parent);
  }
  await create(at, data);
  made.add(at);
}

const values: Readonly<Record<string, readonly [shown: readonly string[], sought: string]>> = {
  'value-curator-counter': [['42'], '42'],
  'value-gbk': [['系统维护'], '维护'],
  'value-hbase-master': [
    ['"host_name": "hm1.example"', '"port": 16000', '"info_port": 16010'],
    '"info_port": 16010',
  ],
  'value-java-string': [['"appKey": "app1"'], '"appKey":"app1"'],
  'value-marathon-entry': [['"/shop/cart"', 'bin/cart --port $PORT0'], '$PORT0'],
  'value-xml-blanks': [['<password>s3cret </password>'], 's3cret '],
  'value-mostly-text': [['columns_hash: \\x80\\x81'], 'hash: \\x80'],
  'value-solr-zlib': [['"name": "compositeId"', '"state": "active"'], 'compositeId'],
  'value-trailing-space': [['server.port=28080 \n'], '28080 '],
  'search-in-gzip': [['"Server_1": "ONLINE"'], 'seg_0'],
};

test.each(Object.entries(values))('%s', async (name, [shown, sought]) => {
  await create(`/${name}`, stored(name));
  if (name === 'value-gbk') await ask('encodings', { path: `/${name}`, encoding: 'gbk' }, 'PUT');
  await read(`/${name}`, async (page) => {
    await expectShown(page, `/${name}`, shown);
    if (name === 'value-trailing-space')
      expect(await page.getByTitle('Blank characters: U+0020').textContent()).toBe(' ');
  });
  expect(await found(sought, 'value')).toEqual([`/${name}`]);
});

test('name-dubbo-provider: shows, filters and finds decoded addresses', async () => {
  const names = namesOf('name-dubbo-provider');
  await create('/providers', Buffer.alloc(0));
  for (const name of names) await create(`/providers/${name}`, Buffer.alloc(0));
  expect(await found('10.0.0.21:20880', 'name')).toEqual([`/providers/${names[0]}`]);
  await inTree(`/providers/${names[0]}`, async (page) => {
    for (const host of ['10.0.0.21', '10.0.0.22']) {
      const row = page.getByRole('treeitem').filter({ hasText: host });
      await row.waitFor();
      expect(await isVisible(row, host)).toBe(true);
      await row.getByTitle(`dubbo://${host}:20880/com.example.OrderService`).waitFor();
    }
    await page.getByLabel('Find a name or /path').fill('10.0.0.22:20880');
    await page.getByRole('treeitem').filter({ hasText: '10.0.0.21' }).waitFor({ state: 'detached' });
    await page.getByRole('treeitem').filter({ hasText: '10.0.0.22' }).waitFor();
  });
});

/** Whether the text is fully visible, and not clipped by its container. */
function isVisible(row: ReturnType<Page['getByRole']>, text: string): Promise<boolean> {
  return row.evaluate((element, wanted) => {
    const texts = document.createTreeWalker(element, 4);
    for (let node = texts.nextNode(); node !== null; node = texts.nextNode()) {
      const at = node.textContent!.indexOf(wanted);
      if (at < 0 || node.parentElement!.closest('.sr-only') !== null) continue;
      const range = document.createRange();
      range.setStart(node, at);
      range.setEnd(node, at + wanted.length);
      const letters = range.getBoundingClientRect();
      const box = node.parentElement!.getBoundingClientRect();
      return letters.left >= box.left - 1 && letters.right <= box.right + 1;
    }
    return false;
  }, text);
}

test('value-bom-line-above: keeps the byte order mark first', async () => {
  const bytes = new Uint8Array(stored('value-bom-line-above'));
  const node = { path: '/a', version: 0, czxid: '0x1' };
  const draft = newDraft(node, bytes, await openValue(bytes), { raw: false, shape: null });
  const saved = await storedOf({ ...draft, text: `<!-- x -->\n${draft.text}` });
  const text = Buffer.from(saved as Uint8Array).toString();
  expect(text.startsWith('\uFEFF<!-- x -->\n<?xml')).toBe(true);
});

test('name-trailing-space: marks the space in the tree', async () => {
  await create('/blank', Buffer.alloc(0));
  for (const name of namesOf('name-trailing-space')) await create(`/blank/${name}`, Buffer.alloc(0));
  await inTree('/blank/app', async (page) => {
    await page.getByRole('treeitem', { name: /app␣/ }).waitFor();
    expect(await page.getByRole('treeitem').filter({ hasText: /^app/ }).count()).toBe(2);
  });
});

test('names-hiveserver2: shows registrations as services, not locks', async () => {
  await create('/hiveserver2', Buffer.alloc(0));
  for (const name of namesOf('names-hiveserver2'))
    await create(`/hiveserver2/${name}`, Buffer.alloc(0), 'ephemeral');
  const { queues } = await ask<LocksResponse>('locks?path=/hiveserver2');
  expect(queues).toMatchObject([{ kind: 'member', entries: [{ holds: true }, { holds: true }] }]);
  const { page, close } = await openPage(browser);
  await page.goto(pageUrl(running.url, cluster, 'locks').concat('?path=/hiveserver2'));
  await page.getByText('In service').nth(1).waitFor();
  await close();
});

test('every value and name case has a test', () => {
  expect(existsSync(folder)).toBe(true);
  const cases = readdirSync(folder).filter((name) => /^(value-|names?-|search-in-|delete-name-)/.test(name));
  const own = [import.meta.filename, path.join(import.meta.dirname, 'console-names.test.ts')]
    .map((file) => readFileSync(file, 'utf8'))
    .join();
  expect(cases.filter((name) => !new RegExp(`'${name}[':]`).test(own))).toEqual([]);
});
