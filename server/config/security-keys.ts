import type { LoginConfig, QuorumSaslConfig, QuorumTlsConfig } from './ensemble-config';
import type { ConfigErrors } from './errors';
import { readersOf, type KeyReader } from './readers';
import { makeTlsConfig, type TlsDraft } from './tls-keys';

/** TLS and SASL between members: `sslQuorum`, its related keys, and `quorum.auth.*` (Apache's QuorumAuth). */

export interface SecurityDraft {
  sslQuorum: boolean;
  portUnification: boolean;
  reloadCertFiles: boolean;
  /** Null if not set. */
  fipsMode: boolean | null;
  enableSasl: boolean;
  learnerRequireSasl: boolean;
  serverRequireSasl: boolean;
  learnerLoginContext: string;
  serverLoginContext: string;
  loginConfigFile: string | null;
  servicePrincipal: string;
  canonicalizesHosts: boolean;
  /** The properties that a JAAS file may refer to. */
  systemProperties: ReadonlyMap<string, string>;
}

export function securityDefaults(): SecurityDraft {
  return {
    sslQuorum: false,
    portUnification: false,
    reloadCertFiles: false,
    fipsMode: null,
    enableSasl: false,
    learnerRequireSasl: false,
    serverRequireSasl: false,
    learnerLoginContext: 'QuorumLearner',
    serverLoginContext: 'QuorumServer',
    loginConfigFile: null,
    servicePrincipal: 'zkquorum/localhost',
    canonicalizesHosts: false,
    systemProperties: new Map(),
  };
}

const { flag, text } = readersOf<SecurityDraft>();

export const securityFileKeys: Record<string, KeyReader<SecurityDraft>> = {
  sslQuorum: flag('sslQuorum'),
  portUnification: flag('portUnification'),
  sslQuorumReloadCertFiles: flag('reloadCertFiles'),
  'quorum.auth.enableSasl': flag('enableSasl'),
  'quorum.auth.learnerRequireSasl': flag('learnerRequireSasl'),
  'quorum.auth.serverRequireSasl': flag('serverRequireSasl'),
  'quorum.auth.learner.saslLoginContext': text('learnerLoginContext'),
  'quorum.auth.server.saslLoginContext': text('serverLoginContext'),
  'quorum.auth.kerberos.servicePrincipal': text('servicePrincipal'),
};

/** System properties without the `zookeeper.` prefix. */
export const securityPropertyKeys: Record<string, KeyReader<SecurityDraft>> = {
  'kerberos.canonicalizeHostNames': flag('canonicalizesHosts'),
  'fips-mode': (draft, key, value, faults) => void (draft.fipsMode = faults.boolean(key, value, true)),
};

export const securityPlainKeys: Record<string, KeyReader<SecurityDraft>> = {
  'java.security.auth.login.config': text('loginConfigFile'),
};

export function makeQuorumTls(
  draft: SecurityDraft,
  tlsDraft: TlsDraft,
  faults: ConfigErrors,
): QuorumTlsConfig {
  const { sslQuorum, portUnification, reloadCertFiles } = draft;
  const tls = makeTlsConfig('ssl.quorum.', tlsDraft, reloadCertFiles, faults);
  const config = { ...tls, sslQuorum, portUnification };
  if (!sslQuorum && !portUnification) return config;
  const which = sslQuorum ? 'sslQuorum' : 'portUnification';
  if (tls.keyStore === null)
    faults.add(`${which}=true needs ssl.quorum.keyStore.location, which is not set.`);
  if (tls.trustStore === null)
    faults.add(`${which}=true needs ssl.quorum.trustStore.location, which is not set.`);
  return config;
}

export function makeLoginConfig({ loginConfigFile, systemProperties }: SecurityDraft): LoginConfig | null {
  return loginConfigFile === null ? null : { file: loginConfigFile, properties: systemProperties };
}

/** serverRequireSasl requires learnerRequireSasl, which requires enableSasl. */
export function makeSasl(draft: SecurityDraft, faults: ConfigErrors): QuorumSaslConfig | null {
  const { enableSasl, learnerRequireSasl, serverRequireSasl } = draft;
  if (learnerRequireSasl && !enableSasl)
    faults.add('quorum.auth.learnerRequireSasl=true needs quorum.auth.enableSasl=true.');
  if (serverRequireSasl && !learnerRequireSasl)
    faults.add('quorum.auth.serverRequireSasl=true needs quorum.auth.learnerRequireSasl=true.');
  if (!enableSasl) return null;
  const loginConfig = makeLoginConfig(draft);
  if (loginConfig === null) {
    faults.add(
      'quorum.auth.enableSasl=true needs a JAAS file: set -Djava.security.auth.login.config=FILE in SERVER_JVMFLAGS.',
    );
    return null;
  }
  return {
    learnerRequireSasl,
    serverRequireSasl,
    learnerLoginContext: draft.learnerLoginContext,
    serverLoginContext: draft.serverLoginContext,
    loginConfig,
    takesPasswords: draft.fipsMode !== true,
    servicePrincipal: draft.servicePrincipal,
    canonicalizesHosts: draft.canonicalizesHosts,
  };
}
