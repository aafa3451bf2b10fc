import type { SettingTexts } from '../text';

export const access: SettingTexts['access'] = {
  title: 'Logins and permissions',
  about: [
    'Set these on all members. Each member checks the logins of its own clients, and the leader checks the ACLs of writes.',
  ],
  entries: {
    skipACL: [
      'Turns off all ACLs: everyone may do everything.',
      'Use it only for a short repair, and close the port for other clients during that time.',
    ],
    enableEagerACLCheck: [
      'Makes a follower check the ACL of a write itself before it forwards the write to the leader.',
    ],
    'DigestAuthenticationProvider.superDigest': [
      'Defines the superuser: `super:` and a hash of name and password.',
      'The superuser may do everything, whatever the ACLs say. The digest helper on the ACL tab computes the hash for the user super.',
      'Example: a client becomes the superuser with `addauth digest super:secret` in `zkCli`.',
    ],
    'DigestAuthenticationProvider.digestAlg': [
      'The hash algorithm for passwords in ACLs.',
      'After a change, existing ACLs with the scheme digest no longer match anyone. Choose it before the first one is set.',
    ],
    'DigestAuthenticationProvider.enabled': ['Says whether clients can log in with the scheme digest.'],
    'X509AuthenticationProvider.superUser': [
      'The subject of the TLS certificate that makes its owner a superuser.',
    ],
    superUser: ['The name of the SASL user who is a superuser.'],
    'superUser.N': ['Further SASL users who are superusers, one for each line: `superUser.2=ann`.'],
    'authProvider.N': [
      'Adds a way for clients to log in.',
      'Example: `authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider` turns on the scheme sasl.',
    ],
    'enforce.auth.enabled': [
      'Makes the server refuse clients that have not logged in.',
      '`enforce.auth.schemes` says which logins count.',
    ],
    'enforce.auth.schemes': [
      'The schemes with which a client must have logged in, separated by commas, such as `digest,sasl`.',
      'One of them is enough. The setting works only with `enforce.auth.enabled=true`.',
    ],
    sessionRequireClientSASLAuth: ['Makes the server refuse clients that have not logged in with SASL.'],
    requireClientAuthScheme: [
      'No release of ZooKeeper reads this setting, although many guides recommend it.',
      'Use `sessionRequireClientSASLAuth=true` to refuse clients without a login.',
    ],
    allowSaslFailedClients: [
      'Lets clients stay connected although their SASL login failed.',
      'They then have only the rights of everyone.',
    ],
    letAnySaslUserDoX: ['An id for ACLs that matches every client with a SASL login.'],
    'sasl.serverconfig': [
      'The section of the JAAS file that the server uses for logins of clients; by default `Server`.',
    ],
    'SASLAuthenticationProvider.superPassword': ['The password of the SASL user super for DIGEST-MD5.'],
    'java.security.auth.login.config': [
      'The JAAS file, which contains the users and passwords for SASL, or names the keytab for Kerberos.',
      'Only the user of the server process should be able to read this file.',
    ],
    'kerberos.removeHostFromPrincipal': [
      'Removes the host from the names of Kerberos users: `zk/host@REALM` becomes `zk@REALM`.',
    ],
    'kerberos.removeRealmFromPrincipal': [
      'Removes the realm from the names of Kerberos users: `zk/host@REALM` becomes `zk/host`.',
    ],
    'kerberos.canonicalizeHostNames': [
      'Looks up the full host names of members before they log in to each other with Kerberos.',
    ],
    'security.auth_to_local': ['The rules that turn the names of Kerberos users into short names.'],
    kinit: ['The path of the program `kinit`, which renews the Kerberos ticket of the server.'],
    ensembleAuthName: [
      'Names that a client can ask for, so that it does not use a wrong ensemble by mistake.',
    ],
  },
};

export const tls: SettingTexts['tls'] = {
  title: 'TLS',
  about: [
    'Settings that begin with `ssl.` exist for each kind of connection: `ssl.` for clients, `ssl.quorum.` between members, and `metricsProvider.ssl.` for Prometheus.',
    'Apache’s server speaks TLS with clients only if `serverCnxnFactory` is set to the class for Netty.',
  ],
  entries: {
    secureClientPort: [
      'The port at which clients connect with TLS.',
      'It can exist beside `clientPort`. Remove that one when all clients use TLS.',
    ],
    secureClientPortAddress: [
      'The address at which clients connect with TLS; without it, all addresses of the machine.',
    ],
    'client.portUnification': ['Makes `clientPort` accept connections both with and without TLS.'],
    'client.certReload': ['Loads the certificates for clients again when their files change.'],
    'netty.server.outstandingHandshake.limit': [
      'The number of clients that may start a TLS connection at the same time.',
      'It helps when very many clients connect again at once.',
    ],
    sslQuorum: [
      'Makes the members use TLS among themselves.',
      'To turn it on without downtime, set `portUnification=true` on all members first, then this, and restart the members one by one each time.',
    ],
    portUnification: ['Makes members accept each other both with and without TLS, while TLS is introduced.'],
    sslQuorumReloadCertFiles: ['Loads the certificates between members again when their files change.'],
    'fips-mode': [
      'Limits TLS to what the security standard FIPS allows.',
      'Up to ZooKeeper 3.9.5, members then do not check the host names in each other’s certificates. Set it to `false` to check them.',
      'From ZooKeeper 3.9.4 on, SASL logins with DIGEST-MD5 need `false`, too. The bundled server allows them unless `true` is set.',
      'The default was `false` before ZooKeeper 3.9.',
    ],
    'ssl.keyStore.location': ['The file with the server’s own certificate and its key.'],
    'ssl.keyStore.password': [
      'The password of this file.',
      'A file named by `ssl.keyStore.passwordPath` keeps it out of `zoo.cfg`.',
    ],
    'ssl.keyStore.passwordPath': ['A file that contains the password of the key store.'],
    'ssl.keyStore.type': [
      'The format of the key store: `JKS`, `PEM` or `PKCS12`; usually the ending of the file name is enough.',
    ],
    'ssl.trustStore.location': ['The file with the certificates that the server trusts.'],
    'ssl.trustStore.password': [
      'The password of this file.',
      'A file named by `ssl.trustStore.passwordPath` keeps it out of `zoo.cfg`.',
    ],
    'ssl.trustStore.passwordPath': ['A file that contains the password of the trust store.'],
    'ssl.trustStore.type': [
      'The format of the trust store: `JKS`, `PEM` or `PKCS12`; usually the ending of the file name is enough.',
    ],
    'ssl.client.keyStore.location': [
      'The file with the certificate for connections that a member or client opens; without it, `ssl.keyStore.location`.',
      'Set it when the issuer gives certificates for one purpose only. ZooKeeper has this setting from 3.10 on.',
    ],
    'ssl.client.keyStore.password': [
      'The password of this file.',
      'A file named by `ssl.client.keyStore.passwordPath` keeps it out of `zoo.cfg`.',
    ],
    'ssl.client.keyStore.passwordPath': ['A file that contains the password of this key store.'],
    'ssl.client.keyStore.type': [
      'The format of this key store: `JKS`, `PEM` or `PKCS12`; usually the ending of the file name is enough.',
    ],
    'ssl.server.trustStore.location': [
      'The file with the certificates that the server trusts when others connect to it; without it, `ssl.trustStore.location`.',
      'ZooKeeper has this setting from 3.10 on.',
    ],
    'ssl.server.trustStore.password': [
      'The password of this file.',
      'A file named by `ssl.server.trustStore.passwordPath` keeps it out of `zoo.cfg`.',
    ],
    'ssl.server.trustStore.passwordPath': ['A file that contains the password of this trust store.'],
    'ssl.server.trustStore.type': [
      'The format of this trust store: `JKS`, `PEM` or `PKCS12`; usually the ending of the file name is enough.',
    ],
    'ssl.clientAuth': [
      'Says whether the other side must show a certificate: `need`, `want` or `none`.',
      'With `want` it may, and with `none` it is not asked.',
    ],
    'ssl.hostnameVerification': ['Says whether a certificate must name the host that it comes from.'],
    'ssl.clientHostnameVerification': [
      'Says whether this is also checked for the side that opens the connection.',
      'By default it is checked between members, but not for clients.',
    ],
    'ssl.allowReverseDnsLookup': [
      'Lets the server look up the host name of an address, to compare it with the certificate.',
    ],
    'ssl.protocol': [
      'The TLS version for new connections, such as `TLSv1.2`.',
      'To allow only certain versions, use `ssl.enabledProtocols`.',
    ],
    'ssl.enabledProtocols': [
      'The TLS versions that are allowed, separated by commas, such as `TLSv1.2,TLSv1.3`.',
    ],
    'ssl.ciphersuites': [
      'The cipher suites that are allowed, separated by commas and with their Java names.',
    ],
    'ssl.handshakeDetectionTimeoutMillis': [
      'The time, in milliseconds, in which a port for both kinds must find out whether a connection uses TLS.',
    ],
    'ssl.crl': ['Checks certificates against lists of revoked ones.'],
    'ssl.ocsp': ['Asks the issuer whether a certificate was revoked.'],
    'ssl.context.supplier.class': ['A Java class of your own that provides the TLS settings.'],
    'ssl.sslProvider': ['The library for TLS: `JDK` or `OPENSSL`.'],
    'ssl.authProvider': ['The scheme that checks the certificates of clients.'],
  },
};

export const audit: SettingTexts['audit'] = {
  title: 'Audit log',
  about: ['The audit log says who changed what and when, with one line for each event.'],
  entries: {
    'audit.enable': [
      'Turns on the audit log.',
      'It records changes of znodes and ACLs, and the start and stop of the server, but no reads. Example: find out who deleted a znode last night.',
    ],
    'audit.impl.class': ['The Java class that writes the audit log.'],
    'log.dir': ['The folder for the audit log.'],
    'auditlog.file': ['The name of the audit log’s file.'],
    'auditlog.maxFileSizeInMb': ['The size, in MB, at which a new file begins.'],
    'auditlog.maxBackupIndex': ['The number of older files that are kept.'],
  },
};
