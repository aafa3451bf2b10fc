import { expect, test } from 'vitest';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { errorCodes } from '@/lib/protocol/errors';
import * as proto from '@/lib/protocol/proto';
import { limitsPath, limitsText, noLimits, quotaRoot, statsPath, unusedText } from '@/lib/protocol/quota';
import { digestId } from '@/server/processors/access';
import { createLog } from '@/server/runtime/log';
import { Stage, type TestClient } from './stage';

/** Vulnerabilities that Apache has published and fixed. docs/server/differences.md lists the guard for each. */

const annOnly: Acl[] = [{ perms: 31, scheme: 'digest', id: digestId('ann:secret') }];

function ann(stage: Stage): TestClient {
  const client = stage.session();
  client.send(
    'auth',
    proto.authPacket.encode({ type: 0, scheme: 'digest', auth: Buffer.from('ann:secret') }),
  );
  client.take();
  return client;
}

test.each(['setWatches', 'setWatches2'] as const)(
  '%s reports missed changes only to a client that may read',
  (op) => {
    const stage = new Stage();
    const owner = ann(stage);
    owner.create('/secret', { acl: annOnly });
    owner.create('/open');
    owner.answer();
    const paths = ['/secret', '/open'];
    const lists = { relativeZxid: 0n, dataWatches: paths, existWatches: paths, childWatches: paths };
    const body =
      op === 'setWatches'
        ? proto.setWatches.encode(lists)
        : proto.setWatches2.encode({ ...lists, persistentWatches: [], persistentRecursiveWatches: [] });
    const eventsFor = (client: TestClient): string[] => {
      client.send(op, body);
      return client.takeOrder().slice(0, -1);
    };
    const types = ['NodeDataChanged', 'NodeCreated', 'NodeChildrenChanged'];
    expect(eventsFor(stage.session())).toEqual(types.map((type) => `${type} /open`));
    expect(eventsFor(owner)).toEqual(types.flatMap((type) => paths.map((path) => `${type} ${path}`)));
  },
);

test('a recursive watch omits the znodes that its client may not read', () => {
  const stage = new Stage();
  const owner = ann(stage);
  const other = stage.session();
  other.send(
    'addWatch',
    proto.addWatchRequest.encode({ path: '/', mode: proto.watchModes.persistentRecursive }),
  );
  owner.create('/secret', { acl: annOnly });
  owner.setData('/secret', 'new');
  owner.delete('/secret');
  owner.create('/open');
  owner.answer();
  expect(other.takeOrder()).toEqual(['1', 'NodeCreated /open']);
});

test('a new ACL applies to writes as soon as its change is accepted', () => {
  const stage = new Stage();
  const owner = ann(stage);
  const other = stage.session();
  owner.create('/a');
  owner.answer();
  owner.send('setACL', proto.setAclRequest.encode({ path: '/a', acl: annOnly, version: -1 }));
  other.setData('/a', 'late');
  other.create('/a/late');
  other.send('setACL', proto.setAclRequest.encode({ path: '/a', acl: [...openAcl], version: -1 }));
  stage.log.sync();
  expect(other.take().map(({ err }) => err)).toEqual(Array(3).fill(errorCodes.NOAUTH));
});

test('getACL shows password hashes only with ADMIN permission', () => {
  const stage = new Stage();
  const owner = ann(stage);
  owner.create('/a', { acl: [...annOnly, { perms: permissions.READ, scheme: 'world', id: 'anyone' }] });
  owner.answer();
  const idFor = (client: TestClient) => {
    client.send('getACL', proto.getAclRequest.encode({ path: '/a' }));
    return proto.getAclResponse.decode(client.answer().body).acl[0]!.id;
  };
  expect([idFor(owner), idFor(stage.session())]).toEqual([annOnly[0]!.id, 'ann:x']);
});

test('rejects malformed quotas before they reach other members', () => {
  const client = new Stage().session();
  const created = (path: string, text: string | null): number => {
    client.create(path, { data: text === null ? null : Buffer.from(text) });
    return client.answer().err;
  };
  const set = (path: string, text: string): number => {
    client.setData(path, text);
    return client.answer().err;
  };
  const { BADARGUMENTS } = errorCodes;
  const malformed = ['x', 'count=', '=5', ',count=5', 'count=1.5', 'count= 5', 'bytes=9223372036854775808'];
  const valid = ['', 'count=5;', 'count=+05,bytes=-9223372036854775808', unusedText, limitsText(noLimits)];
  expect(created(`${quotaRoot}/a`, 'any text')).toBe(0);
  for (const pathOf of [limitsPath, statsPath]) {
    const path = pathOf('/a');
    expect(created(pathOf(''), 'count=5')).toBe(BADARGUMENTS);
    for (const text of [null, ...malformed]) expect(created(path, text), String(text)).toBe(BADARGUMENTS);
    expect(created(path, 'count=5')).toBe(0);
    for (const text of malformed) expect(set(path, text), text).toBe(BADARGUMENTS);
    for (const text of valid) expect(set(path, text), text).toBe(0);
  }
  expect(created('/zookeeper_limits', 'any text')).toBe(0);
});

test('client input cannot inject a new line into the log', () => {
  let written = '';
  createLog((text) => void (written += text)).warn('a\nINFO b', { name: 'c\r\nINFO d' });
  expect(written).toMatch(/^\S+ WARN a INFO b name="c\\r\\nINFO d"\n$/);
});
