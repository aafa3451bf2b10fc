import { beforeEach, expect, test } from 'vitest';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import { minuteMs } from '@/lib/base/duration';
import { openAcl } from '@/lib/protocol/data';
import { callRoute } from '../../../../support/console-host';
import { client, clock, closedAcl, me, restart, set, start, useScene } from './scene';

useScene();

/** The test's client can still open it again. */
const close = () =>
  client.setACL('/config/a', [...closedAcl, { perms: 16, scheme: 'world', id: 'anyone' }], -1);
const detailsOf = async (id: number) =>
  (await callRoute(change.GET, 'GET', 'main', { params: { id: String(id) } })).body;

beforeEach(async () => {
  start();
  await me.add({ path: '/config' });
  await set('/config/a', 'secret');
  await me.untilLine('set /config/a 1 → secret');
});

test('a znode that the console may no longer read is a change, and its stored values are hidden', async () => {
  const at = (await me.rows())[0]!.at + 1;
  await close();
  await clock.advance(minuteMs);
  await expect.poll(() => me.lines()).toEqual(['set /config/a noAuth', 'acl /config/a']);
  const [write, loss] = await me.rows();
  expect(loss).toMatchObject({ recorded: { unreadable: true }, preview: { omitted: 'noAuth' } });
  const hidden = { data: null, dataHash: null, dataOmitted: 'noAuth' };
  expect(await detailsOf(write!.id)).toMatchObject({ before: hidden, after: hidden });
  expect(await detailsOf(loss!.id)).toMatchObject({
    before: null,
    after: null,
    undo: { block: 'aclNotKept' },
  });
  const past = await callRoute(node.GET, 'GET', 'main', { query: { path: '/config/a', at } });
  expect(JSON.stringify(past.body)).not.toContain(btoa('secret'));
  const script = await me.openChanges('path=/config&lastEventId=0');
  const omitted = { old: { omitted: 'noAuth' }, new: { omitted: 'noAuth' } };
  expect((await script.untilCount('change', 2)).map(({ data }) => data)).toMatchObject([
    { kind: 'set', ...omitted },
    { kind: 'acl', ...omitted },
  ]);
});

test('it is found after a restart, once, and the values return with the next change that can be read', async () => {
  await restart(close);
  await me.untilLine('set /config/a noAuth');
  await restart(() => Promise.resolve());
  await me.untilState('/config', 'active');
  await restart(() => client.setACL('/config/a', openAcl, -1));
  expect(await me.untilState('/config', 'active')).toMatchObject({ unreadable: 0 });
  await set('/config/a', 'open');
  await me.untilLine('set /config/a secret → open');
  const lines = (await me.lines()).filter((line) => !line.startsWith('gap'));
  expect(lines).toEqual(['set /config/a 1 → secret', 'acl /config/a', 'set /config/a secret → open']);
});
