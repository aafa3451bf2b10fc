import type { SettingTexts } from '../text';

export const access: SettingTexts['access'] = {
  title: '登录与权限',
  about: ['请在所有成员上设置。每个成员检查自己客户端的登录，写入的 ACL 由 Leader 检查。'],
  entries: {
    skipACL: [
      '关闭所有 ACL：任何人可以执行所有操作。',
      '只在短时间修复时使用，并在此期间对其他客户端关闭端口。',
    ],
    enableEagerACLCheck: ['让 Follower 在把写入转给 Leader 之前先自己检查 ACL。'],
    'DigestAuthenticationProvider.superDigest': [
      '定义超级用户：`super:` 加上用户名和密码的哈希。',
      '超级用户可以执行所有操作，不受 ACL 限制。ACL 标签页的 digest 助手可以为用户 super 计算哈希。',
      '例如：客户端在 `zkCli` 中执行 `addauth digest super:secret`，就成为超级用户。',
    ],
    'DigestAuthenticationProvider.digestAlg': [
      'ACL 中密码的哈希算法。',
      '更改后，现有的 digest 类型的 ACL 将不再匹配任何人。请在设置第一个 ACL 之前选定。',
    ],
    'DigestAuthenticationProvider.enabled': ['规定客户端能否用 scheme digest 登录。'],
    'X509AuthenticationProvider.superUser': ['使持有者成为超级用户的 TLS 证书主题。'],
    superUser: ['作为超级用户的 SASL 用户名。'],
    'superUser.N': ['更多作为超级用户的 SASL 用户，每行一个：`superUser.2=ann`。'],
    'authProvider.N': [
      '增加一种客户端登录方式。',
      '例如：`authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider` 启用 scheme sasl。',
    ],
    'enforce.auth.enabled': ['让服务器拒绝没有登录的客户端。', '`enforce.auth.schemes` 规定哪些登录有效。'],
    'enforce.auth.schemes': [
      '客户端必须用来登录的 scheme，用逗号分隔，例如 `digest,sasl`。',
      '满足其中一个即可。此设置只在 `enforce.auth.enabled=true` 时起作用。',
    ],
    sessionRequireClientSASLAuth: ['让服务器拒绝没有用 SASL 登录的客户端。'],
    requireClientAuthScheme: [
      '没有任何 ZooKeeper 版本读取此设置，尽管许多教程推荐它。',
      '要拒绝没有登录的客户端，请使用 `sessionRequireClientSASLAuth=true`。',
    ],
    allowSaslFailedClients: ['允许 SASL 登录失败的客户端保持连接。', '它们只有所有人都有的权限。'],
    letAnySaslUserDoX: ['用于 ACL 的一个 id，匹配所有用 SASL 登录的客户端。'],
    'sasl.serverconfig': ['服务器用于客户端登录的 JAAS 文件中的一节，默认为 `Server`。'],
    'SASLAuthenticationProvider.superPassword': ['SASL 用户 super 在 DIGEST-MD5 中的密码。'],
    'java.security.auth.login.config': [
      'JAAS 文件，包含 SASL 的用户和密码，或指定 Kerberos 的 keytab。',
      '应当只有运行服务器进程的用户能读取这个文件。',
    ],
    'kerberos.removeHostFromPrincipal': ['从 Kerberos 用户名中去掉主机：`zk/host@REALM` 变为 `zk@REALM`。'],
    'kerberos.removeRealmFromPrincipal': ['从 Kerberos 用户名中去掉域：`zk/host@REALM` 变为 `zk/host`。'],
    'kerberos.canonicalizeHostNames': ['成员用 Kerberos 互相登录之前，先查询完整的主机名。'],
    'security.auth_to_local': ['把 Kerberos 用户名转换为短名称的规则。'],
    kinit: ['程序 `kinit` 的路径，用于更新服务器的 Kerberos 票据。'],
    ensembleAuthName: ['客户端可以指定的集群名称，以免误用其他集群。'],
  },
};

export const tls: SettingTexts['tls'] = {
  title: 'TLS',
  about: [
    '以 `ssl.` 开头的设置对每种连接各有一份：`ssl.` 用于客户端，`ssl.quorum.` 用于成员之间，`metricsProvider.ssl.` 用于 Prometheus。',
    'Apache 的服务器只有把 `serverCnxnFactory` 设为 Netty 的类，才能与客户端使用 TLS。',
  ],
  entries: {
    secureClientPort: [
      '客户端用 TLS 连接的端口。',
      '它可以与 `clientPort` 同时存在。所有客户端都使用 TLS 后，可以删除后者。',
    ],
    secureClientPortAddress: ['客户端用 TLS 连接的地址；不设置则为本机的所有地址。'],
    'client.portUnification': ['让 `clientPort` 同时接受使用和不使用 TLS 的连接。'],
    'client.certReload': ['用于客户端的证书文件改变时重新加载。'],
    'netty.server.outstandingHandshake.limit': [
      '可以同时建立 TLS 连接的客户端数量。',
      '大量客户端同时重新连接时有帮助。',
    ],
    sslQuorum: [
      '让成员之间使用 TLS。',
      '要在不停机的情况下启用，先在所有成员上设置 `portUnification=true`，再启用它，每次都逐个重启成员。',
    ],
    portUnification: ['在引入 TLS 期间，让成员互相接受使用和不使用 TLS 的连接。'],
    sslQuorumReloadCertFiles: ['成员之间的证书文件改变时重新加载。'],
    'fips-mode': [
      '把 TLS 限制在安全标准 FIPS 允许的范围内。',
      '在 ZooKeeper 3.9.5 及更早的版本中，启用后成员不会检查彼此证书中的主机名。要检查，请设为 `false`。',
      '从 ZooKeeper 3.9.4 起，用 DIGEST-MD5 的 SASL 登录也需要设为 `false`。内置服务器只在设为 `true` 时不允许这种登录。',
      'ZooKeeper 3.9 之前默认为 `false`。',
    ],
    'ssl.keyStore.location': ['包含服务器自己的证书和密钥的文件。'],
    'ssl.keyStore.password': [
      '该文件的密码。',
      '用 `ssl.keyStore.passwordPath` 指定一个文件，密码就不必写在 `zoo.cfg` 中。',
    ],
    'ssl.keyStore.passwordPath': ['包含密钥库密码的文件。'],
    'ssl.keyStore.type': ['密钥库的格式：`JKS`、`PEM` 或 `PKCS12`；通常由文件扩展名即可判断。'],
    'ssl.trustStore.location': ['包含服务器所信任的证书的文件。'],
    'ssl.trustStore.password': [
      '该文件的密码。',
      '用 `ssl.trustStore.passwordPath` 指定一个文件，密码就不必写在 `zoo.cfg` 中。',
    ],
    'ssl.trustStore.passwordPath': ['包含信任库密码的文件。'],
    'ssl.trustStore.type': ['信任库的格式：`JKS`、`PEM` 或 `PKCS12`；通常由文件扩展名即可判断。'],
    'ssl.client.keyStore.location': [
      '成员或客户端发起连接时使用的证书文件；不设置则使用 `ssl.keyStore.location`。',
      '当颁发者的证书只用于一种用途时请设置。ZooKeeper 从 3.10 起有此设置。',
    ],
    'ssl.client.keyStore.password': [
      '该文件的密码。',
      '用 `ssl.client.keyStore.passwordPath` 指定一个文件，密码就不必写在 `zoo.cfg` 中。',
    ],
    'ssl.client.keyStore.passwordPath': ['包含此密钥库密码的文件。'],
    'ssl.client.keyStore.type': ['此密钥库的格式：`JKS`、`PEM` 或 `PKCS12`；通常由文件扩展名即可判断。'],
    'ssl.server.trustStore.location': [
      '其他人连接服务器时，服务器所信任的证书文件；不设置则使用 `ssl.trustStore.location`。',
      'ZooKeeper 从 3.10 起有此设置。',
    ],
    'ssl.server.trustStore.password': [
      '该文件的密码。',
      '用 `ssl.server.trustStore.passwordPath` 指定一个文件，密码就不必写在 `zoo.cfg` 中。',
    ],
    'ssl.server.trustStore.passwordPath': ['包含此信任库密码的文件。'],
    'ssl.server.trustStore.type': ['此信任库的格式：`JKS`、`PEM` 或 `PKCS12`；通常由文件扩展名即可判断。'],
    'ssl.clientAuth': [
      '规定对方是否必须出示证书：`need`、`want` 或 `none`。',
      '`want` 表示可以出示，`none` 表示不要求。',
    ],
    'ssl.hostnameVerification': ['规定证书是否必须写有其所在主机的名称。'],
    'ssl.clientHostnameVerification': [
      '规定是否也检查发起连接的一方。',
      '默认情况下，成员之间会检查，客户端不检查。',
    ],
    'ssl.allowReverseDnsLookup': ['允许服务器查询地址对应的主机名，以便与证书比较。'],
    'ssl.protocol': [
      '新连接的 TLS 版本，例如 `TLSv1.2`。',
      '要只允许某些版本，请使用 `ssl.enabledProtocols`。',
    ],
    'ssl.enabledProtocols': ['允许的 TLS 版本，用逗号分隔，例如 `TLSv1.2,TLSv1.3`。'],
    'ssl.ciphersuites': ['允许的加密套件，使用 Java 的名称，用逗号分隔。'],
    'ssl.handshakeDetectionTimeoutMillis': ['同时接受两种连接的端口判断是否使用 TLS 的时限，以毫秒计。'],
    'ssl.crl': ['用吊销列表检查证书。'],
    'ssl.ocsp': ['向颁发者查询证书是否已吊销。'],
    'ssl.context.supplier.class': ['提供 TLS 设置的自定义 Java 类。'],
    'ssl.sslProvider': ['TLS 所用的库：`JDK` 或 `OPENSSL`。'],
    'ssl.authProvider': ['检查客户端证书的 scheme。'],
  },
};

export const audit: SettingTexts['audit'] = {
  title: '审计日志',
  about: ['审计日志记录谁在何时更改了什么，每个事件一行。'],
  entries: {
    'audit.enable': [
      '启用审计日志。',
      '它记录节点和 ACL 的更改以及服务器的启动和停止，不记录读取。例如：查出昨晚是谁删除了某个节点。',
    ],
    'audit.impl.class': ['写审计日志的 Java 类。'],
    'log.dir': ['存放审计日志的目录。'],
    'auditlog.file': ['审计日志的文件名。'],
    'auditlog.maxFileSizeInMb': ['文件达到多大（MB）时开始新文件。'],
    'auditlog.maxBackupIndex': ['保留的旧文件数量。'],
  },
};
