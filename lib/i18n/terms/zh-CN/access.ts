import type { access as source } from '../en/access';
import type { Translation } from '../../shape';

export const access: Translation<typeof source> = {
  acl: [
    'ACL',
    'ACL（访问控制列表）决定谁能对节点执行哪些操作。',
    '每条 ACL 由授权模式（scheme）、授权对象（id）和权限组成。与客户端匹配的条目中，只要有一条允许，操作就能执行。',
    'ACL 不会继承，每个节点各有自己的 ACL。如果程序没有指定，很多客户端创建的节点对所有人开放。',
    '例如：`world:anyone:r` 加上 `digest:ops:…:cdrwa`，表示所有人可读，用户 ops 可以执行所有操作。',
  ],
  permissions: [
    '权限',
    '权限有五种：读、写、创建、删除和管理。',
    '权限只对当前节点生效，不影响下级节点。五种权限相互独立，互不包含。',
    '在 `zkCli` 中用字母表示：`r`、`w`、`c`、`d` 和 `a`。',
  ],
  permissionRead: [
    'READ（读）',
    'READ 允许客户端读取节点数据和子节点列表。',
    '没有 READ 也能看到节点的名称，因为名称在父节点的子节点列表中。',
    '从 ZooKeeper 3.8.4 和 3.9.2 起，判断节点是否存在、接收监听事件也需要 READ。',
  ],
  permissionWrite: [
    'WRITE（写）',
    'WRITE 允许客户端修改节点数据。',
    '不包括读取数据、修改 ACL 和新建子节点。',
    '例如：程序只有 WRITE 时，读不到数据，却可以覆盖数据。',
  ],
  permissionCreate: [
    'CREATE（创建）',
    'CREATE 允许客户端新建子节点。',
    '子节点的 ACL 由创建它的客户端指定，可以禁止其他任何人访问，包括父节点的所有者。',
    '例如：一组 Worker 对 `/workers` 有 CREATE 权限，各自在下面创建自己的节点。',
  ],
  permissionDelete: [
    'DELETE（删除）',
    'DELETE 允许客户端删除子节点，而不是节点本身。',
    '要删除 `/app/config`，客户端需要对 `/app` 有 DELETE 权限，与 `/app/config` 的 ACL 无关。',
    '节点下还有子节点时无法删除，必须先删除子节点。',
  ],
  permissionAdmin: [
    'ADMIN（管理）',
    'ADMIN 允许客户端修改 ACL。',
    '没有 ADMIN 时，服务器会隐藏 ACL 中的密码哈希，digest 的 id 显示为 `user:x`。',
    '如果所有人都失去了 ADMIN，就只有超级用户能修改 ACL。',
  ],
  world: [
    'world',
    'world 模式代表所有人，只有 anyone 这一个 id。',
    '例如：`world:anyone:cdrwa` 表示节点完全开放，能连上服务器的客户端都可以读写这个节点，也可以删除它的子节点。',
    '未认证的客户端也匹配这条 ACL。',
  ],
  auth: [
    'auth',
    'auth 模式代表设置 ACL 的客户端当前的身份。',
    'ZooKeeper 会把这条 ACL 替换成客户端已认证的 id，例如 digest 的 id，所以程序不必知道具体的 id。',
    '未认证的客户端不能使用此模式，ZooKeeper 会报 ACL 无效。',
  ],
  digest: [
    'digest',
    'digest 模式通过用户名和密码识别客户端，格式为 user:hash。',
    'ACL 中保存的不是密码，而是用户名和密码的哈希，可在 ACL 标签页通过“添加”菜单中的“用户名和密码”生成。',
    '认证时，客户端以明文发送密码。如果网络可能被窃听，请使用 TLS。',
    '例如：在 `zkCli` 中执行 `addauth digest ops:secret` 后，当前会话就有了用户 ops 的权限。',
  ],
  ip: [
    'ip',
    'ip 模式通过 IP 地址或网段识别客户端，例如 10.0.0.0/8。',
    '此模式无需认证。但经过同一代理或 NAT 的客户端，地址都相同。',
    'Apache ZooKeeper 从 3.9.4 起支持 IPv6 地址。',
  ],
  sasl: [
    'sasl',
    'sasl 模式通过 Kerberos 或 DIGEST-MD5 认证识别客户端，例如 user/host@REALM。',
    '服务器要配置 JAAS 文件和 `authProvider.N`，客户端也要有自己的认证信息。',
    '使用 Kerberos 时，可在“服务器”页面查看认证卡在哪一步。',
  ],
  x509: [
    'x509',
    'x509 模式通过 TLS 证书的主题（Subject）识别客户端，例如 CN=ops,O=Example。',
    '客户端连接 TLS 端口（`secureClientPort`）并出示证书，不需要密码。',
    '证书续期后，只要主题不变，权限就不变。',
  ],
  superuser: [
    '超级用户',
    '超级用户可以执行所有操作，不受 ACL 限制。',
    'ACL 设错导致谁都无法访问时，可用超级用户修复；增减集群的服务器也可以用它。',
    '`DigestAuthenticationProvider.superDigest` 用于配置以密码认证的超级用户。每台服务器各自认证连到自己的客户端，所以每台都要配置。',
  ],
};
