import { expect, test } from 'vitest';
import { cluster } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { askRoute, routes } from '../../../../support/routes';
import { serviceScene } from '../../../../support/service-scene';

serviceScene(
  'metrics-permission',
  (port) => [cluster('a', [port]), cluster('b', [port])],
  loginWith([
    { name: 'scrapers', who: ['user:scraper'], on: { clusters: ['a'] }, can: ['metrics'] },
    { name: 'readers', who: ['user:reader'], can: ['read'] },
    { name: 'app', who: ['user:app'], on: { paths: ['/app/**'] }, can: ['all'] },
  ]),
);

type Headers = Record<string, string>;
const ask = (id: string, headers: Headers, body?: object) =>
  askRoute(
    routes.find((route) => route.id === id)!,
    { headers, params: { cluster: 'a' }, query: id.endsWith('/node') ? 'path=/' : '', body },
  );
const scraped = async (headers: Headers) =>
  (await ask('GET metrics', headers)).text.match(/(?<=^zoodeck_streams\{cluster=")\w+/gm);

test('the metrics permission covers its own clusters, and no other route of them', async () => {
  const headers = asUser('scraper');
  expect(await scraped(headers)).toEqual(['a']);
  for (const { id } of routes.filter((route) => route.id.startsWith('GET clusters/[cluster]')))
    expect((await ask(id, headers)).text, id).toBe((await ask(id, asUser('nobody'))).text);
});

test.each([
  ['metrics', 404],
  ['read', 200],
])("a reader's token with %s scrapes, and gets %i for a znode", async (can, status) => {
  const made = await ask('POST tokens', asUser('reader'), {
    name: can,
    days: 1,
    can: [can],
    clusters: null,
    paths: null,
  });
  const headers = { authorization: `Bearer ${JSON.parse(made.text).text}` };
  expect(await scraped(headers)).toEqual(['a', 'b']);
  expect((await ask('GET clusters/[cluster]/node', headers)).status).toBe(status);
});

test('a role with paths gives no metrics', async () => {
  expect((await ask('GET metrics', asUser('app'))).status).toBe(403);
  expect(() => loginWith([{ name: 'a', who: ['*'], on: { paths: ['/a'] }, can: ['metrics'] }])).toThrow(
    'needs a role without paths',
  );
});
