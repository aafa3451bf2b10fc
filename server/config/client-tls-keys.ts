import type { TlsConfig } from './ensemble-config';
import type { ConfigErrors } from './errors';
import { int31, readersOf, type KeyReader } from './readers';
import type { ClientTlsConfig } from './server-config';
import { makeTlsConfig, type TlsDraft } from './tls-keys';

/** TLS for clients, on a separate port or on the plain one (Apache's NettyServerCnxnFactory). */

export interface ClientTlsDraft {
  /** 0 if not set. */
  securePort: number;
  secureAddress: string | null;
  portUnification: boolean;
  certReload: boolean;
  /** −1 means the default. */
  handshakesMax: number;
}

export function clientTlsDefaults(): ClientTlsDraft {
  return {
    securePort: 0,
    secureAddress: null,
    portUnification: false,
    certReload: false,
    handshakesMax: -1,
  };
}

const { number, amount, flag } = readersOf<ClientTlsDraft>();

export const clientTlsFileKeys: Record<string, KeyReader<ClientTlsDraft>> = {
  secureClientPort: number('securePort', 0, 65_535),
  secureClientPortAddress: (draft, _key, value) =>
    void (draft.secureAddress = value.replace(/^\[(.*)\]$/, '$1')),
};

function readProvider(_draft: ClientTlsDraft, key: string, value: string, faults: ConfigErrors): void {
  if (value !== 'x509') faults.add(`${key}=${value}: only x509 is supported; remove it.`);
}

/** System properties without the `zookeeper.` prefix. */
export const clientTlsPropertyKeys: Record<string, KeyReader<ClientTlsDraft>> = {
  'client.portUnification': flag('portUnification'),
  'client.certReload': flag('certReload'),
  'ssl.authProvider': readProvider,
  'netty.server.outstandingHandshake.limit': amount('handshakesMax', -1, int31),
};

/** The default limit on concurrent handshakes. Each holds about 50 KB for a client that is not authenticated yet. */
const handshakesMaxDefault = 1_000;

/** Returns null if client TLS is off. */
export function makeClientTls(
  draft: ClientTlsDraft,
  tlsDraft: TlsDraft,
  faults: ConfigErrors,
): ClientTlsConfig | null {
  const { securePort, secureAddress, portUnification, certReload, handshakesMax } = draft;
  if (securePort === 0 && secureAddress !== null)
    faults.add(`secureClientPortAddress=${secureAddress} needs secureClientPort, which is not set.`);
  if (securePort === 0 && !portUnification) return null;
  const tls = makeTlsConfig('ssl.', tlsDraft, certReload, faults);
  requireStores(securePort === 0 ? 'client.portUnification=true' : 'secureClientPort', tls, faults);
  return {
    securePort: securePort === 0 ? null : securePort,
    secureAddress,
    portUnification,
    handshakesMax: handshakesMax > 0 ? handshakesMax : handshakesMaxDefault,
    tls,
  };
}

function requireStores(what: string, tls: TlsConfig, faults: ConfigErrors): void {
  const { keyStore, trustStore, serverTrustStore, clientAuth } = tls;
  if (keyStore === null) faults.add(`${what} needs ssl.keyStore.location, which is not set.`);
  if ((trustStore ?? serverTrustStore) === null && clientAuth === 'need')
    faults.add(
      `${what} needs ssl.trustStore.location, which is not set; or allow clients without certificates with ssl.clientAuth=none.`,
    );
}
