import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';

/** The configuration of some services, and the differences that tests add to a copy of it. */

const readOnly: readonly Acl[] = [
  { scheme: 'world', id: 'anyone', perms: permissions.READ | permissions.ADMIN },
];
const json = (value: object): string => JSON.stringify(value);

/** Settings in the formats that services use: JSON, YAML, XML, .properties, plain text and bytes. */
export const config: Readonly<Record<string, string>> = {
  '/config': '',
  '/config/common': '',
  '/config/common/log.level': 'INFO',
  '/config/common/motd': 'Welcome to dev-db',
  '/config/common/region': 'eu-1',
  '/config/orders': '',
  '/config/orders/db': json({ url: 'jdbc:mysql://dev-db:3306/orders', pool: 20, id: 1 }),
  '/config/orders/cache.yaml': 'ttl: 60\nhosts:\n  - a\n  - b\n',
  '/config/orders/limits.properties': 'rate=100\nburst=20\nhost=h1\n',
  '/config/orders/rules.xml': '<rules><rule id="1">allow</rule></rules>',
  '/config/orders/flags': json({ beta: true, dark: false }),
  '/config/payments': '',
  '/config/payments/db': json({ url: 'jdbc:mysql://dev-db:3306/pay', pool: 5 }),
  '/config/payments/key': 'k1',
  '/config/payments/timeout': '30',
  '/config/payments/retries': '3',
  '/config/payments/bank': '',
  '/config/payments/bank/name': 'b',
  '/config/search': '',
  '/config/search/index': 'v2',
  '/config/search/nodes': '4',
  '/config/search/synonyms': 'a,b',
  '/config/search/stopwords': 'the',
};

export async function makeConfig(client: ZooKeeperClient): Promise<void> {
  for (const [path, value] of Object.entries(config))
    await client.create(path, Buffer.from(value), openAcl, 'persistent');
}

const text = async (client: ZooKeeperClient, path: string): Promise<string> =>
  `${(await client.getData(path)).value.data?.toString() ?? ''} ${(await client.getACL(path)).value.acl.map(({ perms }) => perms).join()}`;

/** The values and ACLs of a subtree, by path. */
export async function treeOf(client: ZooKeeperClient, path: string): Promise<Record<string, string>> {
  const { children } = (await client.getChildren(path)).value;
  const below = await Promise.all(children.map((name) => treeOf(client, joinPath(path, name))));
  return Object.assign({ [path]: await text(client, path) }, ...below) as Record<string, string>;
}

/** These differences are intended, and the ignore rules cover them. */
export const onPurpose = [
  'common/motd',
  'common/pager',
  'orders/db',
  'orders/limits.properties',
  'payments/db',
].map((name) => `/config/${name}`);
export const rules = {
  ignore: ['/common/pager', '/orders/limits.properties#$.host'],
  substitute: ['dev-db=prod-db'],
};

/** Adds 20 differences of all kinds. Five of them are intended. */
export async function plant(client: ZooKeeperClient): Promise<void> {
  const set = (path: string, value: string) => client.setData(`/config/${path}`, Buffer.from(value), -1);
  const make = (path: string, value: string) =>
    client.create(`/config/${path}`, Buffer.from(value), openAcl, 'persistent');
  // Five intended ones: a database address in three values, a host in one value, and a production-only znode.
  await set('common/motd', 'Welcome to prod-db');
  await set('orders/db', json({ id: 1, pool: 20, url: 'jdbc:mysql://prod-db:3306/orders' }));
  await set('payments/db', json({ url: 'jdbc:mysql://prod-db:3306/pay', pool: 5 }));
  await set('orders/limits.properties', 'burst=20\nhost=h9\nrate=100\n');
  await make('common/pager', '+49');
  // Fifteen unintended ones: values in each format, missing and additional znodes, and ACLs.
  await set('common/log.level', 'DEBUG');
  await set('orders/cache.yaml', 'ttl: 60\nhosts:\n  - b\n  - a\n');
  await set('orders/rules.xml', '<rules><rule id="1">deny</rule></rules>');
  await set('orders/flags', json({ beta: false, dark: false }));
  await set('payments/timeout', '10');
  await set('search/index', 'v1');
  for (const path of ['payments/bank/name', 'payments/bank', 'payments/retries', 'search/synonyms'])
    await client.delete(`/config/${path}`, -1);
  await make('search/old', 'x');
  await make('search/old/below', 'x');
  await make('common/test', 'x');
  await client.setACL('/config/payments/key', readOnly, -1);
  await client.setACL('/config/search/nodes', readOnly, -1);
}
