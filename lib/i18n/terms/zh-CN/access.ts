import type { access as source } from '../en/access';
import type { Translation } from '../../shape';

export const access: Translation<typeof source> = {
  acl: [
    'ACL',
    'ACL（访问控制列表）规定谁可以对节点做什么。',
    '每一项包含 scheme、id 和权限。只要有一项与客户端匹配并允许某个操作，客户端就可以执行。',
    '子节点不会继承 ACL：每个节点都有自己的 ACL。如果程序没有指定，许多客户端创建的节点对所有人开放。',
    '例如：`world:anyone:r` 加上 `digest:ops:…:cdrwa`，表示所有人可读，用户 ops 可以执行所有操作。',
  ],
  permissions: [
    '权限',
    '权限有五种：读、写、创建、删除和管理。',
    '它们只作用于一个节点，不作用于其下的节点。五种权限互不包含。',
    '在 `zkCli` 中用字母表示：`r`、`w`、`c`、`d` 和 `a`。',
  ],
  permissionRead: [
    'READ（读）',
    'READ 允许客户端读取值、列出子节点。',
    '没有 READ 的人仍能看到该节点的名称，因为名称属于父节点的列表。',
    '从 ZooKeeper 3.8.4 和 3.9.2 起，查询节点是否存在以及接收监听事件也需要 READ。',
  ],
  permissionWrite: [
    'WRITE（写）',
    'WRITE 允许客户端修改值。',
    '它不包括读取值、修改 ACL 或创建子节点。',
    '例如：只有 WRITE 的程序可以替换一个它看不到的值。',
  ],
  permissionCreate: [
    'CREATE（创建）',
    'CREATE 允许客户端创建子节点。',
    '新子节点的 ACL 由该客户端决定，它可以把其他所有人排除在外，包括父节点的所有者。',
    '例如：一组工作进程对 `/workers` 有 CREATE 权限，各自在其下创建自己的节点。',
  ],
  permissionDelete: [
    'DELETE（删除）',
    'DELETE 允许客户端删除子节点，但不能删除该节点本身。',
    '要删除 `/app/config`，客户端需要对 `/app` 有 DELETE 权限，与 `/app/config` 的 ACL 无关。',
    '有子节点的节点不能删除，必须先删除子节点。',
  ],
  permissionAdmin: [
    'ADMIN（管理）',
    'ADMIN 允许客户端修改 ACL。',
    '没有它，成员会隐藏 ACL 中的密码哈希：digest 的 id 显示为 `user:x`。',
    '如果没有人再有 ADMIN，就只有超级用户能修改 ACL。',
  ],
  world: [
    'world',
    'scheme world 代表所有人，唯一的 id 是 anyone。',
    '例如：`world:anyone:cdrwa` 是完全开放的节点。任何能连接成员的客户端都可以读取、修改和删除它。',
    '没有登录的客户端也匹配这一项。',
  ],
  auth: [
    'auth',
    'scheme auth 代表设置该 ACL 的客户端的身份。',
    'ZooKeeper 会把它替换为客户端登录所用的 id，例如 digest 的 id，因此程序无需知道这些 id。',
    '没有登录的客户端不能使用它：ZooKeeper 会以 ACL 无效为由拒绝。',
  ],
  digest: [
    'digest',
    'scheme digest 通过用户名和密码识别客户端：user:hash。',
    'ACL 中保存的是两者的哈希，不是密码。ACL 标签页的 digest 助手可以计算它。',
    '客户端登录时以明文发送密码。如果网络可能被他人监听，请使用 TLS。',
    '例如：在 `zkCli` 中执行 `addauth digest ops:secret` 后，该会话就有用户 ops 的权限。',
  ],
  ip: [
    'ip',
    'scheme ip 通过地址或网段识别客户端，例如 10.0.0.0/8。',
    '它不需要登录。但经过同一个代理或 NAT 的所有客户端地址相同。',
    'Apache 的服务器从 ZooKeeper 3.9.4 起接受 IPv6 地址。',
  ],
  sasl: [
    'sasl',
    'scheme sasl 通过 Kerberos 或 DIGEST-MD5 登录识别客户端，例如 user/host@REALM。',
    '服务器需要 JAAS 文件和 `authProvider.N`，客户端也需要自己的登录配置。',
    '使用 Kerberos 时，“成员”页面会显示登录在哪一步停止。',
  ],
  x509: [
    'x509',
    'scheme x509 通过 TLS 证书的主题识别客户端，例如 CN=ops,O=Example。',
    '客户端连接 TLS 端口（`secureClientPort`）并出示证书，不需要密码。',
    '更换证书后，只要主题不变，权限就不变。',
  ],
  superuser: [
    '超级用户',
    '超级用户可以执行所有操作，不受 ACL 限制。',
    '用它修复把所有人都排除在外的 ACL，或更改集群的成员。',
    '`DigestAuthenticationProvider.superDigest` 定义一个用密码登录的超级用户。请在每个成员上设置，因为每个成员各自检查其客户端的登录。',
  ],
};
