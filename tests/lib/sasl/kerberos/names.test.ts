import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { identityOf, NameRuleError, parseNameRules, shortNameOf } from '@/lib/sasl/kerberos/auth-to-local';
import {
  kdcAddressOf,
  readKrb5Conf,
  realmOfHost,
  realmsBetween,
  secondsOf,
} from '@/lib/sasl/kerberos/krb5-conf';
import { formatPrincipal, parsePrincipal } from '@/lib/sasl/kerberos/principal';
import { Krb5ConfError } from '@/lib/sasl/kerberos/profile';

/** Principals, the rules for their short names, and krb5.conf. */

const principal = (text: string) => parsePrincipal(text, 'HOME')!;

test('principals round-trip through formatting and parsing', async () => {
  expect(parsePrincipal('zookeeper/zk1.example.com@EXAMPLE.COM', 'HOME')).toEqual({
    names: ['zookeeper', 'zk1.example.com'],
    realm: 'EXAMPLE.COM',
  });
  expect(formatPrincipal(principal('ann'))).toBe('ann@HOME');
  for (const text of ['', 'a@b@c', '/host@R', 'ann@', 'a\\']) expect(parsePrincipal(text, 'HOME')).toBeNull();
  const name = fc.string({ minLength: 1, maxLength: 9 });
  await fc.assert(
    fc.property(fc.array(name, { minLength: 1, maxLength: 3 }), name, (names, realm) => {
      expect(parsePrincipal(formatPrincipal({ names, realm }), '')).toEqual({ names, realm });
    }),
    { seed: 4120 },
  );
});

describe('auth_to_local', () => {
  const rules = [
    'RULE:[1:$1@$0](.*@OTHER)s/@.*//',
    'RULE:[2:$1;$2@$0](^nn;.*@HOME$)s/^.*$/hdfs/',
    'RULE:[2:$1](rm|nm)s/m/X/g',
    'DEFAULT',
  ].join('\n');

  test.each([
    ['ann@HOME', 'ann'],
    ['ann@OTHER', 'ann'],
    ['ann@ELSEWHERE', null],
    ['nn/host@HOME', 'hdfs'],
    ['rm/host@ELSEWHERE', 'rX'],
    ['hbase/host@HOME', 'hbase'],
    ['a/b/c@HOME', null],
  ])('maps %s to %s', (name, expected) => {
    expect(shortNameOf(principal(name), parseNameRules(rules), 'HOME')).toBe(expected);
  });

  test('rejects invalid rules', () => {
    for (const text of ['RULE', 'RULE:[1:$2]', 'DEFAULT nonsense', 'RULE:[1:$1](*)'])
      expect(() => parseNameRules(text)).toThrow(NameRuleError);
  });

  test('host and realm stay in the identity unless they are removed', () => {
    const settings = { rules: parseNameRules('DEFAULT'), defaultRealm: 'HOME' };
    const identity = (removesHost: boolean, removesRealm: boolean) =>
      identityOf(principal('hbase/h1@HOME'), { ...settings, removesHost, removesRealm });
    expect(identity(false, false)).toEqual({ id: 'hbase/h1@HOME' });
    expect(identity(true, false)).toEqual({ id: 'hbase@HOME' });
    expect(identity(true, true)).toEqual({ id: 'hbase' });
    const foreign = identityOf(principal('hbase/h1@ELSEWHERE'), {
      ...settings,
      removesHost: true,
      removesRealm: true,
    });
    expect(foreign).toEqual({ fault: expect.stringContaining('hbase/h1@ELSEWHERE') });
  });
});

describe('krb5.conf', () => {
  const files: Record<string, string> = {
    main: `# comment
[libdefaults]
  default_realm = HOME
  rdns = false
  ticket_lifetime = 10h
  permitted_enctypes = aes128-cts aes256-sha2 arcfour-hmac
includedir /more/
[realms]
  HOME = {
    kdc = kdc1.home
    kdc = tcp/kdc2.home:750
    kdc = [::1]:88
    kdc = https://proxy/KdcProxy
    admin_server = kdc1.home
  }
[domain_realm]
  .home = HOME
  odd.home = OTHER
`,
    '/more/b.conf': '[realms]\nOTHER = {\n kdc = kdc.other\n}\n',
    '/more/a~': 'nonsense',
  };
  const disk = {
    readText: (path: string) => {
      const text = files[path];
      if (text === undefined) throw new Error('no such file');
      return text;
    },
    list: () => ['b.conf', 'a~'],
  };

  test('is read with its includes', () => {
    const config = readKrb5Conf(['main'], disk);
    expect(config).toMatchObject({
      files: ['main', '/more/b.conf'],
      defaultRealm: 'HOME',
      usesReverseNames: false,
      canonicalizes: true,
      ticketSeconds: 36_000,
      types: [17, 20],
      clockSkewSeconds: 300,
    });
    expect(config.kdcs.get('HOME')).toEqual([
      { host: 'kdc1.home', port: 88, isTcpOnly: false },
      { host: 'kdc2.home', port: 750, isTcpOnly: true },
      { host: '::1', port: 88, isTcpOnly: false },
    ]);
    expect(config.kdcs.get('OTHER')).toHaveLength(1);
    expect(realmOfHost(config, 'ZK1.home')).toBe('HOME');
    expect(realmOfHost(config, 'odd.home.')).toBe('OTHER');
    expect(realmOfHost(config, 'zk1.elsewhere')).toBeNull();
  });

  test.each([
    ['module /lib/profile.so:x', /line 1: module is not supported/],
    ['[realms]\n}', /line 2: a brace closes nothing/],
    ['[libdefaults]\nnonsense', /line 2: name = value/],
    ['include missing', /missing cannot be read: no such file/],
    ['include broken', /included recursively/],
  ])('rejects %j', (text, fault) => {
    files.broken = text;
    expect(() => readKrb5Conf(['broken'], disk)).toThrow(fault);
    expect(() => readKrb5Conf(['broken'], disk)).toThrow(Krb5ConfError);
  });

  test('a trust path comes from capaths, or follows the hierarchy', () => {
    files.paths = '[capaths]\nA = {\n D = B\n D = C\n B = .\n}';
    const config = readKrb5Conf(['paths'], disk);
    expect(realmsBetween(config, 'A', 'D')).toEqual(['B', 'C']);
    expect(realmsBetween(config, 'A', 'B')).toEqual([]);
    expect(realmsBetween(config, 'X.EU.CORP', 'Y.US.CORP')).toEqual(['EU.CORP', 'CORP', 'US.CORP']);
    expect(realmsBetween(config, 'CORP', 'Y.US.CORP')).toEqual(['US.CORP']);
  });

  test('parses durations and KDC addresses', () => {
    expect(['600', '1d 12h', '36:00', '5m30s', 'soon'].map(secondsOf)).toEqual([
      600,
      129_600,
      129_600,
      330,
      null,
    ]);
    expect(kdcAddressOf('udp/10.0.0.1')).toEqual({ host: '10.0.0.1', port: 88, isTcpOnly: false });
  });

  test('any text is either parsed or rejected with Krb5ConfError', async () => {
    const piece = fc.constantFrom(
      '[a]',
      '{',
      '}',
      '=',
      'x = {',
      'kdc = b',
      '\n',
      ' ',
      '#',
      '"',
      'include main',
      '*',
    );
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 30 }), (pieces) => {
        files.any = pieces.join('');
        try {
          readKrb5Conf(['any'], disk);
        } catch (error) {
          expect(error).toBeInstanceOf(Krb5ConfError);
        }
      }),
      { seed: 88, numRuns: 500 },
    );
  });
});
