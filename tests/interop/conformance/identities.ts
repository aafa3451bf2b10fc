import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { JuteWriter } from '@/lib/jute/writer';
import { scenario, node } from './scenario';

/** Tests which credentials a client may send, and which ids an ACL may contain, case by case. */

const { ALL, READ } = permissions;

/** Auth packet data by scheme. */
const claims: Readonly<Record<string, readonly (string | Buffer | null)[]>> = {
  digest: ['a:b', 'a:b:c', ':', 'a:', ':b', '', ' ', 'a', 'a\0:b', 'ü:中', Buffer.from([0xff, 0xfe, 0x3a, 0xc0]), null, 'x'.repeat(5000)], // prettier-ignore
  ip: ['', '1.2.3.4', 'x', null],
  world: ['', 'anyone', null],
  auth: ['', 'a:b', null],
  super: ['super:x', '', null],
  sasl: ['bob', '', null],
  x509: ['CN=a', '', null],
  ensemble: ['', 'name'],
  key: ['', 'x'],
  DIGEST: ['a:b'],
  ' digest': ['a:b'],
  '': ['', 'a:b'],
};

/** ACL ids by scheme. */
const ids: Readonly<Record<string, readonly (string | null)[]>> = {
  world: ['anyone', 'Anyone', '', 'anyone ', null],
  auth: ['', 'anything', null],
  digest: ['a:b', 'a', 'a:', ':b', ':', '', 'a:b:c', 'a:b:', '::', 'ü:x', null],
  sasl: ['bob', 'bob@REALM', 'bob/host@REALM', 'a@b@c', '', '@', '/', 'a/b/c', 'a/b/c@d', 'bob@', '@REALM', null],
  x509: ['CN=a', 'CN=a,O=b', 'cn = a', 'a', '', '=', 'CN=', 'CN=a,', 'CN="a,b"', 'O=a+CN=b', '1.2.3=x', 'XX=y', 'CN=a,,O=b', null],
  super: ['', 'x'],
  ensemble: ['x'],
  nosuch: ['x', null],
  '': ['', 'x'],
}; // prettier-ignore

/** Ids for the ip scheme. Some of them match a client at 127.0.0.1. */
const addresses: readonly (string | null)[] = [
  '127.0.0.1',
  '127.0.0.2',
  '127.0.0.1/32',
  '127.0.0.1/0',
  '127.0.0.1/1',
  '128.0.0.0/1',
  '126.255.255.255/7',
  '127.0.0.0/31',
  '127.0.0.0/32', // prettier-ignore
  '10.1.2.3/0',
  '0.0.0.0',
  '0.0.0.0/0',
  '255.255.255.255',
  '255.255.255.255/0',
  '127.0.0.1/33',
  '127.0.0.1/-1',
  '127.0.0.1/+8',
  '127.0.0.1/08', // prettier-ignore
  '127.0.0.1/',
  '127.0.0.1/x',
  '127.0.0.1/8/8',
  '127.0.0.1//8',
  '/8',
  '/',
  '',
  ' ',
  ' 127.0.0.1',
  '127.0.0.1 ',
  '127.0.0.1 /8',
  '127.0.0.1/ 8', // prettier-ignore
  '127.0.0',
  '127.0.0.',
  '127.0.0.1.',
  '.127.0.0.1',
  '127..0.1',
  '127.0.0.1.1',
  '127.000.000.001',
  '127.0.0.01',
  '0127.0.0.1',
  '0x7f.0.0.1', // prettier-ignore
  '256.0.0.1',
  '-1.0.0.1',
  '+127.0.0.1',
  '127.0.0.a',
  '2130706433',
  'localhost',
  '::1',
  '::ffff:127.0.0.1',
  '::/0',
  '[::1]',
  '*',
  null, // prettier-ignore
];

function aclOf(scheme: string | null, id: string | null, perms: number = ALL): Acl {
  return { perms, scheme: scheme as string, id: id as string };
}

/** Encodes a create request by hand, so that it can contain values that the record type forbids. */
function createWith(path: string, perms: number, scheme: string | null, id: string | null): Buffer {
  const writer = new JuteWriter();
  writer.ustring(path);
  writer.buffer(Buffer.from('x'));
  writer.int(1);
  writer.int(perms);
  writer.ustring(scheme);
  writer.ustring(id);
  writer.int(0);
  return writer.copy();
}

export const identityScenarios = [
  ...Object.entries(claims).map(([scheme, texts]) =>
    scenario(`auth packets of the scheme "${scheme}"`, async (s) => {
      for (const [index, text] of texts.entries()) {
        const name = `a${index}`;
        await s.open(name);
        const auth = typeof text === 'string' ? Buffer.from(text) : text;
        const reply = await s.call(name, 'auth', { type: index, scheme, auth }, -4);
        if (reply === null || reply.readInt32BE(12) !== 0) {
          await s.expectClosed(name);
          continue;
        }
        await s.call(name, 'whoAmI', null);
        const own = [aclOf('auth', '')];
        await s.call(name, 'create', node(`/cl-${scheme.trim()}-${index}`, 'x', 0, own));
        await s.call(name, 'getACL', { path: `/cl-${scheme.trim()}-${index}` });
        await s.call(name, 'getData', { path: `/cl-${scheme.trim()}-${index}`, watch: false });
      }
    }),
  ),
  ...Object.entries(ids).map(([scheme, texts]) =>
    scenario(`ids of the scheme "${scheme}"`, async (s) => {
      await s.open('a');
      await s.open('b');
      await s.call('b', 'auth', { type: 0, scheme: 'digest', auth: Buffer.from('a:b') }, -4);
      for (const [index, id] of texts.entries())
        for (const who of ['a', 'b']) {
          const path = `/id-${scheme}-${index}-${who}`;
          await s.call(who, 'create', createWith(path, ALL, scheme, id));
          await s.call(who, 'getACL', { path });
          await s.call(who, 'getData', { path, watch: false });
        }
    }),
  ),
  scenario('ids of the scheme ip', async (s) => {
    await s.open('a');
    await s.call('a', 'create', node('/ipx'));
    for (const [index, id] of addresses.entries()) {
      const path = `/ipx/${index}`;
      await s.call('a', 'create', createWith(path, READ, 'ip', id));
      await s.call('a', 'getData', { path, watch: false });
      await s.call('a', 'delete', { path, version: -1 });
    }
    await s.call('a', 'delete', { path: '/ipx', version: -1 });
  }),
  scenario('each permission bit, and no permissions', async (s) => {
    await s.open('a');
    for (const perms of [0, 1, 2, 4, 8, 16, 31, 32, 64, 0x7fff_ffff, -1, -0x8000_0000, 0x40 | 1]) {
      const path = `/bits${perms}`;
      await s.call('a', 'create', createWith(path, perms, 'world', 'anyone'));
      await s.call('a', 'getACL', { path });
      await s.call('a', 'getData', { path, watch: false });
      await s.call('a', 'setData', { path, data: null, version: -1 });
      await s.call('a', 'create', node(`${path}/kid`));
      await s.call('a', 'setACL', { path, acl: openAcl, version: 0 });
    }
  }),
  scenario('a null scheme and a null ACL', async (s) => {
    await s.open('a');
    await s.call('a', 'create', createWith('/null-scheme', ALL, null, 'x'));
    await s.call('a', 'create', createWith('/null-both', ALL, null, null));
    for (const length of ['ffffffff', 'fffffffe', '00000000', '7fffffff'])
      await s.call('a', 'create', Buffer.from(`000000022f6e00000000${length}00000000`, 'hex'));
    for (const length of ['ffffffff', 'fffffffe', '00000000'])
      await s.call('a', 'setACL', Buffer.from(`000000012f${length}ffffffff`, 'hex'));
    await s.settle('a');
  }),
  scenario('several ids in one ACL: which apply, and their stored order', async (s) => {
    await s.open('a');
    await s.open('b');
    // Log in only once, because Apache returns several ids in the order of its hash set.
    await s.call('a', 'auth', { type: 0, scheme: 'digest', auth: Buffer.from('ann:one') }, -4);
    const lists: readonly (readonly Acl[])[] = [
      [aclOf('auth', ''), aclOf('auth', 'again', READ)],
      [aclOf('world', 'anyone', READ), aclOf('auth', '', ALL), aclOf('world', 'anyone', READ)],
      [aclOf('ip', '10.0.0.0/8', ALL), aclOf('ip', '127.0.0.1', READ), aclOf('digest', 'x:y', ALL)],
      [aclOf('digest', 'x:y', READ), aclOf('digest', 'x:y', ALL), aclOf('digest', 'x:y', READ)],
      [aclOf('world', 'anyone'), aclOf('nosuch', 'x')],
      [aclOf('auth', ''), aclOf('digest', 'bad')],
    ];
    for (const [index, acl] of lists.entries()) {
      const path = `/several${index}`;
      for (const who of ['b', 'a']) {
        await s.call(who, 'create', node(path, 'x', 0, [...acl]));
        await s.call(who, 'setACL', { path, acl: [...acl].reverse(), version: 0 });
      }
      for (const who of ['a', 'b'])
        for (const op of ['getACL', 'getData'] as const) await s.call(who, op, { path, watch: false });
    }
  }),
];
