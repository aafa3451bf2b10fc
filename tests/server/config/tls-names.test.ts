import { getCiphers } from 'node:tls';
import { expect, test } from 'vitest';
import { ConfigErrors } from '@/server/config/errors';
import { tlsCiphers, tlsVersions, versionsWithSuites } from '@/server/config/tls-names';

/** Java's names in zoo.cfg, OpenSSL's names in Node. */

const both = ['TLSv1.2', 'TLSv1.3'];

test.each([
  ['ssl.quorum.', null, null, both],
  ['ssl.quorum.', 'TLSv1.2', null, ['TLSv1.2']],
  ['ssl.quorum.', 'TLSv1.3', '', both],
  ['ssl.quorum.', 'TLSv1.2', 'TLSv1.3, TLSv1.2', both],
  ['ssl.', null, null, both],
  ['ssl.', 'TLS', null, both],
  ['ssl.', null, 'TLSv1.3', ['TLSv1.3']],
] as const)('%sprotocol=%s with enabledProtocols=%s enables %j', (prefix, protocol, enabled, spoken) => {
  const faults = new ConfigErrors();
  expect(tlsVersions(prefix, protocol, enabled, faults)).toEqual(spoken);
  expect([...faults.list, ...faults.warnings]).toEqual([]);
});

test('ssl.protocol does not restrict client TLS versions, and causes a warning', () => {
  const faults = new ConfigErrors();
  expect(tlsVersions('ssl.', 'TLSv1.2', null, faults)).toEqual(both);
  expect(faults.warnings).toEqual([
    'ssl.protocol=TLSv1.2 does not prevent clients from using TLSv1.3; ssl.enabledProtocols=TLSv1.2 does.',
  ]);
});

test('skips an obsolete TLS version with a warning, and rejects it if it is the only one', () => {
  const faults = new ConfigErrors();
  expect(tlsVersions('ssl.quorum.', null, 'TLSv1.2,TLSv1.1', faults)).toEqual(['TLSv1.2']);
  expect(faults.warnings).toEqual([
    'ssl.quorum.enabledProtocols=TLSv1.2,TLSv1.1: TLSv1.1 is not supported; TLSv1.2 is.',
  ]);
  tlsVersions('ssl.', 'SSLv3', null, faults);
  expect(faults.list).toEqual(['ssl.protocol=SSLv3: SSLv3 is not supported; use TLSv1.2 or TLSv1.3.']);
});

test('maps every cipher suite in Apache’s default list to an OpenSSL name', () => {
  // X509Util's default list on Java 9 and later.
  const names = ['GCM_SHA256', 'GCM_SHA384', 'CBC_SHA256', 'CBC_SHA384', 'CBC_SHA'].flatMap((end) =>
    ['ECDSA', 'RSA'].map((auth) => `TLS_ECDHE_${auth}_WITH_AES_${end.endsWith('384') ? 256 : 128}_${end}`),
  );
  const others = [
    'TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256',
    'TLS_RSA_WITH_AES_256_CBC_SHA',
    'TLS_AES_256_GCM_SHA384',
  ];
  const faults = new ConfigErrors();
  const spoken = tlsCiphers('ssl.', [...names, ...others].join(','), faults);
  expect(faults.list).toEqual([]);
  expect(spoken).toContain('ECDHE-RSA-AES128-GCM-SHA256');
  expect(spoken).toContain('AES256-SHA');
  expect(spoken?.every((name) => getCiphers().includes(name.toLowerCase()))).toBe(true);
});

test('rejects an unknown cipher suite', () => {
  const faults = new ConfigErrors();
  tlsCiphers('ssl.quorum.', 'TLS_ROT13', faults);
  expect(faults.list).toEqual(["ssl.quorum.ciphersuites: TLS_ROT13 is not known to this server's TLS."]);
});

test.each([
  [null, both],
  [['ECDHE-RSA-AES128-GCM-SHA256'], ['TLSv1.2']],
  [['TLS_AES_256_GCM_SHA384'], ['TLSv1.3']],
  [['TLS_AES_256_GCM_SHA384', 'AES256-SHA'], both],
] as const)('the cipher suites %j enable the versions %j', (ciphers, spoken) => {
  const faults = new ConfigErrors();
  expect(versionsWithSuites('ssl.', ['TLSv1.2', 'TLSv1.3'], ciphers, faults)).toEqual(spoken);
  expect(faults.list).toEqual([]);
});

test('rejects cipher suites that belong to no enabled TLS version', () => {
  const faults = new ConfigErrors();
  versionsWithSuites('ssl.', ['TLSv1.3'], ['AES256-SHA'], faults);
  expect(faults.list).toEqual(['ssl.ciphersuites: none of these suites belongs to TLSv1.3.']);
});
