import { describe, expect, test } from 'vitest';
import { permissions, type Acl } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';
import { permissionsLostUnder, type AclIdentity } from '@/lib/services/core/acls/lockout';

const both = permissions.ADMIN | permissions.READ;
const entry = (scheme: string, id: string, perms: number = both): Acl => ({ scheme, id, perms });
const me: AclIdentity[] = [
  { scheme: 'digest', id: digestId('ops', 'secret') },
  { scheme: 'ip', id: '10.1.2.3' },
];

describe('permissions that the console would lose', () => {
  test('none if each permission is granted to one of its identities', () => {
    expect(permissionsLostUnder([entry('world', 'anyone')], [])).toEqual([]);
    expect(permissionsLostUnder([entry('digest', digestId('ops', 'secret'))], me)).toEqual([]);
    const split = [entry('world', 'anyone', permissions.READ), entry('ip', '10.1.2.3', permissions.ADMIN)];
    expect(permissionsLostUnder(split, me)).toEqual([]);
  });

  test('those that no entry grants to it', () => {
    expect(permissionsLostUnder([entry('world', 'anyone', permissions.READ)], me)).toEqual(['ADMIN']);
    expect(permissionsLostUnder([entry('world', 'anyone', permissions.ADMIN)], me)).toEqual(['READ']);
    expect(permissionsLostUnder([entry('digest', digestId('ops', 'other'))], me)).toEqual(['ADMIN', 'READ']);
    expect(permissionsLostUnder([entry('world', 'someone')], me)).toEqual(['ADMIN', 'READ']);
  });

  test('the auth scheme matches its authenticated identities but not its IP address', () => {
    expect(permissionsLostUnder([entry('auth', '')], me)).toEqual([]);
    expect(permissionsLostUnder([entry('auth', '')], me.slice(1))).toEqual(['ADMIN', 'READ']);
  });

  test.each([
    ['10.1.2.3', true],
    ['10.1.2.4', false],
    ['10.1.0.0/16', true],
    ['10.2.0.0/16', false],
    ['0.0.0.0/0', true],
    ['10.1.2.2/31', true],
    ['10.1.2.2/32', false],
  ])('the address range %s is matched by its prefix bits', (range, allowed) => {
    expect(permissionsLostUnder([entry('ip', range)], me)).toEqual(allowed ? [] : ['ADMIN', 'READ']);
  });

  test('an IPv4-mapped IPv6 address matches an IPv4 range', () => {
    expect(
      permissionsLostUnder([entry('ip', '10.1.0.0/16')], [{ scheme: 'ip', id: '::ffff:10.1.2.3' }]),
    ).toEqual([]);
  });

  test('none for the superuser', () => {
    expect(permissionsLostUnder([entry('digest', 'x:y')], [{ scheme: 'super', id: '' }])).toEqual([]);
  });
});

test('digestId computes the same digest as ZooKeeper', () => {
  // java -cp zookeeper.jar org.apache.zookeeper.server.auth.DigestAuthenticationProvider super:secret
  expect(digestId('super', 'secret')).toBe('super:lK75jTNcA+U9vtVEw5vB51mj/w4=');
});
