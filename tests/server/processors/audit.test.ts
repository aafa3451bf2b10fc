import { expect, test } from 'vitest';
import type { Id } from '@/lib/protocol/data';
import { Access } from '@/server/processors/access';
import { Audit } from '@/server/processors/audit';
import { Stage, settings, type TestClient } from './stage';

/** A test stage that collects its audit log in a list, and a factory for clients with given ids. */
function audited(): { readonly reported: string[]; clientWith: (...ids: Id[]) => TestClient; stage: Stage } {
  const reported: string[] = [];
  const schemes = new Set(['ip', 'digest', 'sasl', 'x509']);
  const { userOf } = new Access({ ...settings, auth: { ...settings.auth, schemes } });
  const sink = { write: (event: string) => void reported.push(event) };
  const stage = new Stage({ audit: new Audit(sink, userOf, 'server') });
  const clientWith = (...ids: Id[]): TestClient => {
    const client = stage.session();
    client.client.authInfo = ids;
    return client;
  };
  return { reported, clientWith, stage };
}

const users = (reported: readonly string[]): (string | undefined)[] =>
  reported.map((event) => /\tuser=([^\t]*)/.exec(event)?.[1]);

test('logs the users of the auth ids without passwords, as whoAmI returns them', () => {
  const { reported, clientWith } = audited();
  const ip = { scheme: 'ip', id: '10.0.0.7' };
  const certificate = { scheme: 'x509', id: 'CN=bob,O=us' };
  const create = (path: string, ...ids: Id[]): void => {
    const client = clientWith(...ids);
    client.create(path);
    client.answer();
  };
  create('/digest', ip, { scheme: 'digest', id: 'ann:aGFzaA==' });
  create('/sasl', ip, { scheme: 'sasl', id: 'bob' });
  create('/x509', certificate, ip);
  create('/super', ip, { scheme: 'super', id: '' });
  create('/nobody');
  expect(users(reported)).toEqual([
    '10.0.0.7,ann',
    '10.0.0.7,bob',
    'CN=bob,O=us,10.0.0.7',
    '10.0.0.7',
    undefined,
  ]);
});

test('logs the users at the time of the request, even if the connection authenticates later', () => {
  const { reported, clientWith, stage } = audited();
  const client = clientWith({ scheme: 'ip', id: '10.0.0.7' });
  client.create('/early');
  client.client.authInfo = [{ scheme: 'sasl', id: 'bob' }];
  stage.log.sync();
  expect(users(reported)).toEqual(['10.0.0.7']);
});

test('logs a write only once it is on disk, even if its client has disconnected', () => {
  const { reported, clientWith, stage } = audited();
  const client = clientWith({ scheme: 'ip', id: '10.0.0.7' });
  client.create('/kept');
  client.drop('the test says so');
  expect(reported).toEqual([]);
  stage.log.sync();
  expect(reported).toEqual([
    expect.stringMatching(
      /^session=0x[0-9a-f]+\tuser=10.0.0.7\tip=127.0.0.1\toperation=create\tznode=\/kept\t/,
    ),
  ]);
});
