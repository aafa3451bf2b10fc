import type { SettingTexts } from '../text';

export const access: SettingTexts['access'] = {
  title: '认证与权限',
  about: ['每台服务器都要配置。客户端的认证由所连的服务器负责，写请求的 ACL 由 Leader 检查。'],
  entries: {
    skipACL: [
      '跳过所有 ACL 检查，任何人都能执行任何操作。',
      '只应在修复时短暂开启，期间请禁止其他客户端访问端口。',
    ],
    enableEagerACLCheck: ['Follower 把写请求转给 Leader 之前，先自行检查 ACL。'],
    'DigestAuthenticationProvider.superDigest': [
      '配置超级用户，格式为 `super:` 加上用户名和密码的哈希。',
      '超级用户可以执行所有操作，不受 ACL 限制。用户 super 的哈希可在 ACL 标签页通过“添加”菜单中的“用户名和密码”生成。',
      '例如：在 `zkCli` 中执行 `addauth digest super:secret`，即可成为超级用户。',
    ],
    'DigestAuthenticationProvider.digestAlg': [
      'ACL 中密码的哈希算法。',
      '更换算法后，已有的 digest ACL 将匹配不到任何用户。请在设置第一条 digest ACL 之前选定。',
    ],
    'DigestAuthenticationProvider.enabled': ['是否允许客户端用 digest 模式认证。'],
    'X509AuthenticationProvider.superUser': ['超级用户的 TLS 证书主题，持有该证书即为超级用户。'],
    superUser: ['超级用户的 SASL 用户名。'],
    'superUser.N': ['其他 SASL 超级用户，每行一个：`superUser.2=ann`。'],
    'authProvider.N': [
      '添加一种客户端认证方式。',
      '例如：`authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider` 可开启 sasl 模式。',
    ],
    'enforce.auth.enabled': ['拒绝未认证的客户端。', '认可哪些认证方式，由 `enforce.auth.schemes` 指定。'],
    'enforce.auth.schemes': [
      '客户端必须使用的认证模式，用逗号分隔，例如 `digest,sasl`。',
      '通过其中一种即可。仅在 `enforce.auth.enabled=true` 时生效。',
    ],
    sessionRequireClientSASLAuth: ['拒绝未通过 SASL 认证的客户端。'],
    requireClientAuthScheme: [
      '虽然很多教程推荐此配置项，但所有 ZooKeeper 版本都不会读取它。',
      '要拒绝未认证的客户端，请配置 `sessionRequireClientSASLAuth=true`。',
    ],
    allowSaslFailedClients: ['允许 SASL 认证失败的客户端保持连接。', '这些客户端只有对所有人开放的权限。'],
    letAnySaslUserDoX: ['指定一个 ACL id，可匹配所有通过 SASL 认证的客户端。'],
    'sasl.serverconfig': ['服务器认证客户端时使用的 JAAS 配置段，默认为 `Server`。'],
    'SASLAuthenticationProvider.superPassword': ['SASL 用户 super 的 DIGEST-MD5 密码。'],
    'java.security.auth.login.config': [
      'JAAS 文件，包含 SASL 的用户和密码，或指定 Kerberos 的 keytab。',
      '此文件应当只允许运行服务器进程的用户读取。',
    ],
    'kerberos.removeHostFromPrincipal': ['去掉 Kerberos 用户名中的主机：`zk/host@REALM` 变为 `zk@REALM`。'],
    'kerberos.removeRealmFromPrincipal': ['去掉 Kerberos 用户名中的 realm：`zk/host@REALM` 变为 `zk/host`。'],
    'kerberos.canonicalizeHostNames': ['服务器之间做 Kerberos 认证前，先解析出完整的主机名。'],
    'security.auth_to_local': ['把 Kerberos 用户名转换为短名称的规则。'],
    kinit: ['`kinit` 程序的路径，用于续期服务器的 Kerberos 票据。'],
    ensembleAuthName: ['集群名称，供客户端核对，避免连错集群。'],
  },
};

export const tls: SettingTexts['tls'] = {
  title: 'TLS',
  about: [
    '以 `ssl.` 开头的配置项，每类连接各有一套：`ssl.` 用于客户端，`ssl.quorum.` 用于服务器之间，`metricsProvider.ssl.` 用于 Prometheus。',
    'Apache ZooKeeper 要把 `serverCnxnFactory` 设为 Netty 的实现类，才能与客户端使用 TLS。',
  ],
  entries: {
    secureClientPort: [
      '供客户端连接的 TLS 端口。',
      '可以与 `clientPort` 并存。所有客户端都改用 TLS 后，请删除 `clientPort`。',
    ],
    secureClientPortAddress: ['TLS 端口绑定的地址，不配置则绑定本机所有地址。'],
    'client.portUnification': ['让 `clientPort` 同时接受 TLS 连接和明文连接。'],
    'client.certReload': ['用于客户端连接的证书文件变化后，自动重新加载。'],
    'netty.server.outstandingHandshake.limit': [
      '最多允许多少个客户端同时进行 TLS 握手。',
      '适合大量客户端同时重连的场景。',
    ],
    sslQuorum: [
      '服务器之间使用 TLS 通信。',
      '如需不停机开启，请先在所有服务器上配置 `portUnification=true`，再开启此项，每一步都要逐台重启。',
    ],
    portUnification: ['迁移到 TLS 期间，让服务器之间同时接受 TLS 连接和明文连接。'],
    sslQuorumReloadCertFiles: ['用于服务器之间的证书文件变化后，自动重新加载。'],
    'fips-mode': [
      '只使用 FIPS 安全标准允许的 TLS 功能。',
      '在 ZooKeeper 3.9.5 及更早版本中，开启后服务器之间不校验证书的主机名。如需校验，请设为 `false`。',
      '从 ZooKeeper 3.9.4 起，使用 DIGEST-MD5 的 SASL 认证也要求设为 `false`。内置服务器只在明确设为 `true` 时才禁止这种认证。',
      'ZooKeeper 3.9 之前默认为 `false`。',
    ],
    'ssl.keyStore.location': ['密钥库文件，包含服务器自己的证书和私钥。'],
    'ssl.keyStore.password': [
      '密钥库的密码。',
      '用 `ssl.keyStore.passwordPath` 指定一个文件，密码就不必写在 `zoo.cfg` 中。',
    ],
    'ssl.keyStore.passwordPath': ['保存密钥库密码的文件。'],
    'ssl.keyStore.type': ['密钥库的格式：`JKS`、`PEM` 或 `PKCS12`；通常由文件扩展名即可判断。'],
    'ssl.trustStore.location': ['信任库文件，包含服务器信任的证书。'],
    'ssl.trustStore.password': [
      '信任库的密码。',
      '用 `ssl.trustStore.passwordPath` 指定一个文件，密码就不必写在 `zoo.cfg` 中。',
    ],
    'ssl.trustStore.passwordPath': ['保存信任库密码的文件。'],
    'ssl.trustStore.type': ['信任库的格式：`JKS`、`PEM` 或 `PKCS12`；通常由文件扩展名即可判断。'],
    'ssl.client.keyStore.location': [
      '服务器或客户端主动发起连接时使用的密钥库文件，不配置则使用 `ssl.keyStore.location`。',
      'CA 只签发单一用途的证书时，请配置此项。ZooKeeper 3.10 起支持。',
    ],
    'ssl.client.keyStore.password': [
      '发起连接所用密钥库的密码。',
      '用 `ssl.client.keyStore.passwordPath` 指定一个文件，密码就不必写在 `zoo.cfg` 中。',
    ],
    'ssl.client.keyStore.passwordPath': ['保存发起连接所用密钥库密码的文件。'],
    'ssl.client.keyStore.type': [
      '发起连接所用密钥库的格式：`JKS`、`PEM` 或 `PKCS12`；通常由文件扩展名即可判断。',
    ],
    'ssl.server.trustStore.location': [
      '服务器接受连接时使用的信任库文件，不配置则使用 `ssl.trustStore.location`。',
      'ZooKeeper 3.10 起支持。',
    ],
    'ssl.server.trustStore.password': [
      '接受连接所用信任库的密码。',
      '用 `ssl.server.trustStore.passwordPath` 指定一个文件，密码就不必写在 `zoo.cfg` 中。',
    ],
    'ssl.server.trustStore.passwordPath': ['保存接受连接所用信任库密码的文件。'],
    'ssl.server.trustStore.type': [
      '接受连接所用信任库的格式：`JKS`、`PEM` 或 `PKCS12`；通常由文件扩展名即可判断。',
    ],
    'ssl.clientAuth': [
      '是否要求对端出示证书：`need`、`want` 或 `none`。',
      '`want` 表示可以不出示，`none` 表示不索取证书。',
    ],
    'ssl.hostnameVerification': ['是否校验证书中的主机名与对端主机一致。'],
    'ssl.clientHostnameVerification': [
      '是否也校验连接发起方的主机名。',
      '默认只校验服务器之间的连接，不校验客户端。',
    ],
    'ssl.allowReverseDnsLookup': ['允许服务器反向解析地址，用得到的主机名校验证书。'],
    'ssl.protocol': [
      '新连接的 TLS 版本，例如 `TLSv1.2`。',
      '要只允许某些版本，请使用 `ssl.enabledProtocols`。',
    ],
    'ssl.enabledProtocols': ['允许的 TLS 版本，用逗号分隔，例如 `TLSv1.2,TLSv1.3`。'],
    'ssl.ciphersuites': ['允许的加密套件，使用 Java 中的名称，用逗号分隔。'],
    'ssl.handshakeDetectionTimeoutMillis': [
      '端口同时接受 TLS 连接和明文连接时，识别连接类型的时限，单位毫秒。',
    ],
    'ssl.crl': ['通过证书吊销列表（CRL）检查证书。'],
    'ssl.ocsp': ['向签发方查询证书是否已吊销。'],
    'ssl.context.supplier.class': ['提供 TLS 配置的自定义 Java 类。'],
    'ssl.sslProvider': ['TLS 所用的库：`JDK` 或 `OPENSSL`。'],
    'ssl.authProvider': ['校验客户端证书所用的认证模式。'],
  },
};

export const audit: SettingTexts['audit'] = {
  title: '审计日志',
  about: ['审计日志记录谁在何时改了什么，每个事件一行。'],
  entries: {
    'audit.enable': [
      '开启审计日志。',
      '记录节点和 ACL 的变更，以及服务器的启停，不记录读操作。例如：可以查出昨晚是谁删了节点。',
    ],
    'audit.impl.class': ['写审计日志的 Java 类。'],
    'log.dir': ['存放审计日志的目录。'],
    'auditlog.file': ['审计日志的文件名。'],
    'auditlog.maxFileSizeInMb': ['单个文件的大小上限，达到后滚动到新文件，单位 MB。'],
    'auditlog.maxBackupIndex': ['保留的历史文件数。'],
  },
};
