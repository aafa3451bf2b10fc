import { expect, test } from 'vitest';
import { ConfigErrors } from '@/server/config/errors';
import { makeQuorumTls, securityDefaults } from '@/server/config/security-keys';
import { tlsDefaults } from '@/server/config/tls-keys';

/** Whether members verify a peer's certificate against its host name. */

const store = { location: '/k.pem', password: '', passwordPath: null, type: 'PEM' };

test.each([
  [null, null, true],
  [null, true, true],
  [null, false, false],
  [false, null, true],
  [false, false, false],
  [true, null, true],
  [true, true, true],
  [true, false, false],
])(
  'with fips-mode=%s and ssl.quorum.hostnameVerification=%s, host name verification is %s',
  (fipsMode, hostnameVerification, isChecked) => {
    const faults = new ConfigErrors();
    const stores = { ...tlsDefaults(), keyStore: store, trustStore: store };
    const tls = makeQuorumTls(
      { ...securityDefaults(), sslQuorum: true, fipsMode },
      { ...stores, hostnameVerification },
      faults,
    );
    expect(tls).toMatchObject({
      hostnameVerification: isChecked,
      clientHostnameVerification: isChecked,
    });
    expect(faults.list).toEqual([]);
    expect(faults.warnings).toEqual([]);
  },
);
