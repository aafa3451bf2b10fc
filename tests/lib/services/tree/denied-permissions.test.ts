import { expect, test } from 'vitest';
import { GET } from '@/app/api/clusters/[cluster]/acl/denied/route';
import { digestId } from '@/lib/services/core/acls/digest';
import { callRoute, cluster } from '../../../support/console-host';
import { serviceScene } from '../../../support/service-scene';

const scene = serviceScene('denied', (port) => [cluster('main', [port], { digest: 'console:secret' })]);
const user = (name: string, perms: number) => ({ scheme: 'digest', id: digestId(name, 'secret'), perms });
const writerAt = (id: string) => ({ scheme: 'ip', id, perms: 2 });

test.each([
  ['another user', ['WRITE', 'ADMIN'], [user('app', 31)]],
  ['the console as a writer', ['ADMIN'], [user('console', 2)]],
  ['the console as an owner', [], [user('console', 31)]],
  ['its address', ['ADMIN'], [user('app', 31), writerAt('127.0.0.0/8')]],
  ['another address', ['WRITE', 'ADMIN'], [user('app', 31), writerAt('10.0.0.0/8')]],
  ['no proof that members enforce it', [], []],
])('a readable ACL with %s denies %j', async (name, denied, entries) => {
  const path = `/${name}`;
  await scene.client.create(
    path,
    null,
    [{ scheme: 'world', id: 'anyone', perms: 1 }, ...entries],
    'persistent',
  );
  expect((await callRoute(GET, 'GET', 'main', { query: { path } })).body).toEqual({ denied });
});
