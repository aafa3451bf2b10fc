import { expect, test } from 'vitest';
import { faultsOf, least, parse } from './parse-text';

// The settings for TLS, authentication and the audit log.

test('the AdminServer uses the TLS versions from ssl.quorum.enabledProtocols and ciphersuites', () => {
  const text =
    'admin.enableServer=true\nadmin.forceHttps=true\nssl.quorum.keyStore.location=/k.p12\nssl.quorum.protocol=TLSv1.2\n';
  const tlsOf = (more: string) => parse(`${least}${text}${more}`).config.adminServer?.tls?.config;
  expect(tlsOf('')).toMatchObject({ protocols: ['TLSv1.2', 'TLSv1.3'], ciphers: null });
  expect(tlsOf('ssl.quorum.enabledProtocols=TLSv1.3\n')).toMatchObject({ protocols: ['TLSv1.3'] });
  expect(tlsOf('ssl.quorum.ciphersuites=TLS_AES_256_GCM_SHA384\n')).toMatchObject({
    protocols: ['TLSv1.3'],
    ciphers: ['TLS_AES_256_GCM_SHA384'],
  });
});

test('reads the Kerberos name mapping settings, and rejects invalid rules', () => {
  const { config, warnings } = parse(
    `${least}kerberos.removeHostFromPrincipal=true\nkerberos.removeRealmFromPrincipal=true\nsecurity.auth_to_local=RULE:[2:$1]\njaasLoginRenew=3600000\n`,
    { 'java.security.auth.login.config': '/etc/jaas.conf' },
  );
  expect(config.clientSasl?.names).toMatchObject({
    rules: [{ kind: 'rule', names: 2, format: '$1' }],
    removesHost: true,
    removesRealm: true,
  });
  expect(warnings).toEqual(['jaasLoginRenew has no meaning for this server; it is ignored.']);
  expect(faultsOf(`${least}security.auth_to_local=RULES\n`)).toEqual([
    'security.auth_to_local: RULES is not a valid rule.',
  ]);
});

test('a security setting accepts only true or false, so a typo cannot disable it', () => {
  expect(faultsOf(`${least}sessionRequireClientSASLAuth=yes\n`)).toEqual([
    'sessionRequireClientSASLAuth=yes: must be true or false.',
  ]);
});

test('reads the client TLS settings, and the plain port is optional', () => {
  const { config } = parse(
    'dataDir=/data\nsecureClientPort=2281\nsecureClientPortAddress=[::1]\nssl.keyStore.location=/k.jks\n' +
      'ssl.keyStore.password=p\nssl.keyStore.type=pem\nssl.trustStore.location=/t.pem\nssl.clientAuth=want\n' +
      'ssl.enabledProtocols=TLSv1.3\nclient.certReload=true\nnetty.server.outstandingHandshake.limit=7\n',
  );
  expect(config.clientPort).toBe(-1);
  expect(config.auth.schemes).toContain('x509');
  expect(config.clientTls).toMatchObject({
    securePort: 2281,
    secureAddress: '::1',
    portUnification: false,
    handshakesMax: 7,
    tls: {
      prefix: 'ssl.',
      keyStore: { location: '/k.jks', password: 'p', type: 'PEM' },
      clientAuth: 'want',
      clientHostnameVerification: false,
      protocols: ['TLSv1.3'],
      reloadCertFiles: true,
    },
  });
});

test.each([
  ['', false, false],
  ['ssl.clientHostnameVerification=true\n', true, false],
  ['ssl.clientHostnameVerification=true\nssl.allowReverseDnsLookup=true\n', true, true],
  ['ssl.clientHostnameVerification=true\nssl.hostnameVerification=false\n', false, false],
])('with %j, client host name verification is %s', (text, isChecked, looksUp) => {
  const { config } = parse(
    `dataDir=/data\nsecureClientPort=2281\nssl.keyStore.location=/k.pem\nssl.trustStore.location=/t.pem\n${text}`,
  );
  expect(config.clientTls?.tls).toMatchObject({
    clientHostnameVerification: isChecked,
    allowReverseDnsLookup: looksUp,
  });
});

test('reads providers, super users and enforced schemes with any key suffix', () => {
  const provider = (name: string): string => `org.apache.zookeeper.server.auth.${name}AuthenticationProvider`;
  const { config, warnings } = parse(
    `${least}authProvider.sasl=${provider('SASL')}\nauthProvider.2=${provider('X509')}\n` +
      'DigestAuthenticationProvider.enabled=false\nsuperUser=ann\nsuperUser.7=bob\n' +
      'X509AuthenticationProvider.superUser=CN=root\nletAnySaslUserDoX=any\nallowSaslFailedClients=true\n' +
      'enforce.auth.enabled=true\nenforce.auth.schemes=sasl , x509\nrequireClientAuthScheme=sasl\n',
    { 'java.security.auth.login.config': '/etc/jaas.conf' },
  );
  expect(config.auth).toEqual({
    schemes: new Set(['ip', 'sasl', 'x509']),
    enforcedSchemes: new Set(['sasl', 'x509']),
    x509SuperUser: 'CN=root',
    saslSuperUsers: new Set(['ann', 'bob']),
    saslAnyUser: 'any',
    allowSaslFailedClients: true,
  });
  expect(config.clientSasl).toEqual({
    loginConfig: { file: '/etc/jaas.conf', properties: config.systemProperties },
    section: 'Server',
    isSectionRequired: false,
    superPassword: null,
    passwords: 'accepted',
    names: { rules: [{ kind: 'default' }], removesHost: false, removesRealm: false },
  });
  expect(warnings).toEqual([expect.stringContaining('requireClientAuthScheme has no effect in any release')]);
});

test('fips-mode=true disables DIGEST-MD5, as in ZooKeeper 3.9.6 and later', () => {
  const jaas = { 'java.security.auth.login.config': '/etc/jaas.conf' };
  const provider = 'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n';
  const passwordsWith = (lines: string) => parse(`${least}${lines}`, jaas).config.clientSasl?.passwords;
  expect(passwordsWith(`${provider}fips-mode=true\n`)).toBe('refused');
  expect(passwordsWith('sasl.serverconfig=Mine\nfips-mode=true\n')).toBe('refused');
  expect(passwordsWith('fips-mode=true\n')).toBe('ignored');
  for (const mode of ['', 'fips-mode=false\n']) expect(passwordsWith(`${provider}${mode}`)).toBe('accepted');
});

test('the audit log is off by default, and is in the data folder unless a log folder is set', () => {
  expect(parse(least).config.audit).toBeNull();
  expect(parse(`${least}audit.enable=false\naudit.impl.class=org.example.Mine\n`).config.audit).toBeNull();
  expect(parse(least, { 'zookeeper.audit.enable': 'true' }).config.audit).toEqual({
    file: '/data/zookeeper_audit.log',
    fileBytesMax: 10_000_000,
    backups: 10,
  });
  const named = parse(
    `${least}audit.enable=true\nauditlog.file=who.log\nauditlog.maxFileSizeInMb=100\nauditlog.maxBackupIndex=3\n`,
    {
      'zookeeper.log.dir': '/var/log/zk',
      'zookeeper.audit.impl.class': 'org.apache.zookeeper.audit.Slf4jAuditLogger',
    },
  );
  expect(named.warnings).toEqual([]);
  expect(named.config.audit).toEqual({ file: '/var/log/zk/who.log', fileBytesMax: 100_000_000, backups: 3 });
  expect(faultsOf(`${least}auditlog.file=/tmp/who.log\n`)).toEqual([
    'auditlog.file=/tmp/who.log: must be the name of a file; its folder is that of zookeeper.log.dir.',
  ]);
});
