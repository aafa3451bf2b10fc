import { Acceptor } from '@/lib/sasl/kerberos/acceptor';
import { KerberosError } from '@/lib/sasl/kerberos/error';
import type { Krb5Config } from '@/lib/sasl/kerberos/krb5-conf';
import { keytabSecret, type KerberosLogin } from '@/lib/sasl/kerberos/login';
import { loadKrb5Conf } from '@/lib/sasl/kerberos/sources';
import { GssapiServer } from '@/lib/sasl/gssapi';
import { CredentialsError } from './credentials-error';
import { WatchedKeytab } from './watched-keytab';

/** Accepts Kerberos tickets, using the server's keytab and principal, and the realm and clock skew from krb5.conf. */

/** The allowed clock skew in seconds if krb5.conf sets none. */
const defaultSkewSeconds = 300;

export class KerberosService {
  private constructor(
    private readonly acceptor: Acceptor,
    /** The realm whose principals get short names from the DEFAULT rule. */
    readonly realm: string | null,
  ) {}

  /** `section` names the JAAS section in messages. Throws a CredentialsError. */
  static open(login: KerberosLogin, section: string): KerberosService {
    const { principal: named, secret, krb5Conf } = login;
    try {
      if (secret.kind !== 'keytab')
        throw new KerberosError('a server needs useKeyTab=true and a keyTab', 'file');
      const config = configOf(krb5Conf);
      const defaultRealm = config?.defaultRealm ?? null;
      // In this case Java accepts tickets for every principal in the keytab.
      const servesAll = named === null || named === '*';
      const principal = servesAll ? null : keytabSecret(secret.path, named, defaultRealm).principal;
      const keytab = new WatchedKeytab(secret.path);
      const acceptor = new Acceptor({
        entries: (isStale) => keytab.current(isStale),
        principal,
        name: secret.path,
        clockSkewSeconds: config?.clockSkewSeconds ?? defaultSkewSeconds,
      });
      return new KerberosService(acceptor, defaultRealm ?? principal?.realm ?? null);
    } catch (error) {
      if (!(error instanceof KerberosError)) throw error;
      throw new CredentialsError(`Section ${section} of the JAAS file: ${error.message}.`);
    }
  }

  /** See GssapiServer for `readsAuthzid`. */
  begin(readsAuthzid: boolean): GssapiServer {
    return new GssapiServer(this.acceptor, readsAuthzid);
  }
}

/** A server needs no krb5.conf if its principal names the realm. */
function configOf(krb5Conf: string | null): Krb5Config | null {
  try {
    return loadKrb5Conf(krb5Conf);
  } catch (error) {
    if (krb5Conf === null && error instanceof KerberosError) return null;
    throw error;
  }
}
