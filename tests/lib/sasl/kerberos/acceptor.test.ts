import { describe, expect, test } from 'vitest';
import { Acceptor } from '@/lib/sasl/kerberos/acceptor';
import { randomKey, seal } from '@/lib/sasl/kerberos/encryption';
import { GssContext, GssError } from '@/lib/sasl/kerberos/gss';
import { Initiator } from '@/lib/sasl/kerberos/initiator';
import type { KeytabEntry } from '@/lib/sasl/kerberos/keytab';
import { GssapiClient, GssapiServer } from '@/lib/sasl/gssapi';
import { entryOf, principal, ticketOf } from '../../../support/kerberos-tickets';

/** Which tickets a service accepts, and its errors for the others. */

const entry = entryOf('zookeeper/zk1');
const acceptor = (entries: readonly KeytabEntry[] = [entry], now?: () => number): Acceptor =>
  new Acceptor(
    {
      entries: () => entries,
      principal: principal('zookeeper/zk1'),
      name: 'zk.keytab',
      clockSkewSeconds: 300,
    },
    now,
  );
const now = Math.floor(Date.now() / 1000);

/** Runs the exchange and returns the client's name or the reason for the rejection. */
function outcome(server: GssapiServer, client: GssapiClient): string {
  let said: Buffer = client.start();
  for (;;) {
    const move = server.step(said);
    if ('fault' in move) return move.fault;
    if (move.client !== null) return move.client.names.join('/');
    said = client.respond(move.answer!);
  }
}

test('a valid ticket authenticates the client', () => {
  expect(outcome(new GssapiServer(acceptor()), new GssapiClient(ticketOf({ entry })))).toBe('ann');
});

test('as in Java, version 0 matches any ticket, and otherwise the newest key is tried', () => {
  const ticket = ticketOf({ entry: { ...entry, keyVersion: 3 } });
  const accepts = (right: number, ...wrong: number[]): boolean => {
    const entries = [...wrong.map((one) => entryOf('zookeeper/zk1', one)), { ...entry, keyVersion: right }];
    return outcome(new GssapiServer(acceptor(entries)), new GssapiClient(ticket)) === 'ann';
  };
  expect([accepts(0), accepts(1), accepts(0, 2), accepts(2, 1), accepts(3, 4)]).not.toContain(false);
  expect([accepts(1, 2), accepts(4, 3)]).not.toContain(true);
});

describe('rejects a ticket with a one-sentence reason', () => {
  test.each([
    [
      'for another service',
      () => ticketOf({ entry: entryOf('hbase/h1') }),
      'its ticket is for hbase/h1@EXAMPLE.COM, and this server is zookeeper/zk1@EXAMPLE.COM',
    ],
    [
      'of another realm',
      () => ticketOf({ entry: entryOf('zookeeper/zk1@ELSEWHERE') }),
      'its ticket is for zookeeper/zk1@ELSEWHERE, and this server is zookeeper/zk1@EXAMPLE.COM',
    ],
    [
      'that has expired',
      () => ticketOf({ entry, endTime: now - 3720 }),
      /^the ticket of ann@EXAMPLE\.COM expired at 20.* UTC, 1 h 2 min ago$/,
    ],
    [
      'that is not yet valid',
      () => ticketOf({ entry, startTime: now + 900 }),
      /^the ticket of ann@EXAMPLE\.COM is valid from .* on, and it is .* here$/,
    ],
    [
      'with a newer key version',
      () => ticketOf({ entry: entryOf('zookeeper/zk1', 3) }),
      'its ticket needs the key of zookeeper/zk1@EXAMPLE.COM in version 3 (aes256-cts-hmac-sha1-96), and zk.keytab has version 1 (aes256-cts-hmac-sha1-96)',
    ],
    [
      'with another encryption type',
      () => ticketOf({ entry: entryOf('zookeeper/zk1', 1, randomKey(19)) }),
      'its ticket needs the key of zookeeper/zk1@EXAMPLE.COM in version 1 (aes128-cts-hmac-sha256-128), and zk.keytab has version 1 (aes256-cts-hmac-sha1-96)',
    ],
    [
      'of another key with the same version',
      () => ticketOf({ entry: entryOf('zookeeper/zk1') }),
      "the key of zookeeper/zk1@EXAMPLE.COM in zk.keytab does not match the KDC's",
    ],
    [
      'of somebody else',
      () => ({ ...ticketOf({ entry }), client: principal('eve') }),
      'eve@EXAMPLE.COM presented the ticket of ann@EXAMPLE.COM',
    ],
    [
      'whose key the client does not know',
      () => ({ ...ticketOf({ entry }), key: randomKey(18) }),
      'its proof was not encrypted with the key of its ticket',
    ],
  ])('a ticket %s', (_name, credential, expected) => {
    expect(outcome(new GssapiServer(acceptor()), new GssapiClient(credential()))).toEqual(
      typeof expected === 'string' ? expected : expect.stringMatching(expected),
    );
  });

  test('a replayed token', () => {
    const service = acceptor();
    const token = new GssapiClient(ticketOf({ entry })).start();
    expect(new GssapiServer(service).step(token)).toHaveProperty('answer');
    expect(new GssapiServer(service).step(token)).toEqual({
      fault: 'the token of ann@EXAMPLE.COM was used before (a replay)',
    });
  });

  test('too much clock skew', () => {
    const late = acceptor([entry], () => now + 360);
    const fault = outcome(new GssapiServer(late), new GssapiClient(ticketOf({ entry, endTime: now + 9000 })));
    expect(fault).toMatch(
      /^the clock of ann@EXAMPLE\.COM is (6 min|5 min 5\d s).* behind \(.* there, .* here\)$/,
    );
  });

  test('an empty or malformed token', () => {
    const server = () => new GssapiServer(acceptor());
    expect(server().step(Buffer.alloc(0))).toEqual({
      fault: expect.stringContaining('it has no Kerberos ticket'),
    });
    expect(server().step(Buffer.from('username="bob"'))).toEqual({
      fault: expect.stringContaining('its token'),
    });
  });
});

/** Returns the server's last step for ann, who asks to act as eve. */
function actAsEve(server: GssapiServer) {
  const client = new Initiator(ticketOf({ entry }));
  const reply = server.step(client.token());
  if (!('answer' in reply)) throw new Error(reply.fault);
  const context = client.finish(reply.answer!);
  const offer = server.step(Buffer.alloc(0));
  if (!('answer' in offer)) throw new Error(offer.fault);
  expect(context.unwrap(offer.answer!)).toEqual(Buffer.of(1, 0, 0, 0));
  return server.step(context.wrap(Buffer.from('\x01\0\0\0eve@EXAMPLE.COM')));
}

test('rejects a client that asks to act as another principal', () => {
  expect(actAsEve(new GssapiServer(acceptor()))).toEqual({
    fault: 'ann@EXAMPLE.COM may not act as eve@EXAMPLE.COM',
  });
});

test('a client keeps its own principal if the requested identity is ignored', () => {
  expect(actAsEve(new GssapiServer(acceptor(), false))).toMatchObject({ client: { names: ['ann'] } });
});

test('unwraps plain, sealed and rotated tokens, and rejects replayed and reflected ones', () => {
  const key = randomKey(18);
  const keys = { key, isAcceptorKey: false, sendFrom: 7, receiveFrom: 9 };
  const one = new GssContext({ ...keys, isInitiator: true });
  const other = new GssContext({ ...keys, isInitiator: false, sendFrom: 9, receiveFrom: 7 });
  const text = Buffer.from('layers');
  const first = one.wrap(text);
  expect(other.unwrap(first)).toEqual(text);
  expect(() => other.unwrap(first)).toThrow(GssError);
  expect(() => one.unwrap(first)).toThrow('it sent a token of ours back');
  // The format that Windows uses: encrypted, with filler, and rotated right by 28 bytes.
  const head = Buffer.from('050402ff0000000000000000000000' + '08', 'hex');
  head.writeUInt16BE(3, 4);
  const sealed = seal(key, 24, Buffer.concat([text, Buffer.alloc(3), head]));
  const sent = Buffer.from(head);
  sent.writeUInt16BE(28, 6);
  const turned = Buffer.concat([sent, sealed.subarray(-28), sealed.subarray(0, -28)]);
  expect(other.unwrap(turned)).toEqual(text);
});
