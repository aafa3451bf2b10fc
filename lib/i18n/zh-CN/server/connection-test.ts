import type { connectionTest as source } from '../../en/server/connection-test';
import type { Translation } from '../../shape';

export const connectionTest: Translation<typeof source> = {
  outOfTime: '其他服务器耗时过长，这台未测试。请减少单次测试的服务器数量。',
  dns: {
    byJumpHost: '主机名由跳板机解析。',
    notFound: '无法解析主机名 {host}，请检查拼写。解析在控制台所在的机器上完成，与浏览器无关。',
  },
  tcp: {
    refused: '端口 {port} 上没有服务。请检查端口，并确认 ZooKeeper 正在运行。',
    timeout: '主机无响应。请检查地址，以及控制台到服务器之间的防火墙。',
    noCode: '连接被禁止或转发失败',
    unreachable: '无法连接主机（{code}）。请检查地址和网络。',
  },
  tls: {
    none: 'TLS 握手失败。请改连服务器的 secureClientPort，或关闭 TLS。',
    refused:
      '服务器拒绝了 TLS 握手。ZooKeeper 默认要求客户端证书，请粘贴受其信任的证书和私钥。如已粘贴，请在服务器日志中查找原因。',
    untrusted: '服务器证书不受信任（{code}）。请粘贴签发机构的 CA 证书。',
    otherName: '服务器证书与主机名不匹配。请改用证书中的名称连接，或将证书中的名称填入“服务器名称”。',
    weak: '服务器的 TLS 密钥或签名强度不足。请改用至少 2048 位的密钥和 SHA-256 签名的证书。',
    clientCertificate: '服务器要求提供受信任的客户端证书。请粘贴证书和私钥。',
  },
  session: {
    foreign: '此端口上运行的不是 ZooKeeper。请改连服务器的 clientPort。',
    expectsTls: '此端口需要 TLS。请开启 TLS，或改连服务器的 clientPort。',
    hangs: '端口能连通，但无响应。可能是端口需要 TLS、服务器卡死，或端口上运行着其他服务。',
    hangsTls: '端口能连通，但无响应。可能是服务器卡死，或端口上运行着其他服务。',
    closed: '连接未得到响应就已断开。可能是端口需要 TLS、连接数已达 maxClientCnxns，或端口不是 clientPort。',
    closedTls: '连接未得到响应就已断开。可能是需要客户端证书，或连接数已达 maxClientCnxns。',
    noQuorum: '服务器已启动，但尚未形成多数派。请启动其他服务器，或等待选举完成。',
    refused: '服务器有响应，但无法建立会话。可能是负载过高或限制了连接，请查看服务器日志。',
    noChroot: 'chroot {path} 不存在。请检查拼写，或先新建此节点。',
  },
  login: {
    none: '未填写认证信息。',
    accepted: '认证通过。',
    canRead: '此认证信息可以读取 {path}。',
    confirmed: '密码与集群中的 ACL 匹配。',
    unconfirmed:
      '无法验证密码：ZooKeeper 连接时不校验 digest 密码，已检查的 {checked, plural, other {#}} 个节点的 ACL 中也没有此用户。',
    denied:
      '密码可能有误：ZooKeeper 连接时不校验 digest 密码，已检查的 {checked} 个节点中有 {denied} 个拒绝访问，也没有节点能证实密码正确。',
    otherPassword: '密码很可能有误：集群的 ACL 中有此用户，但密码不同。',
    rootClosed: '此认证信息无权访问 /。如果只授权了某个子树，请直接按路径打开；否则请检查用户名和密码。',
    rootDenied: '此认证信息无权访问 {path}。请检查用户名和密码。',
    rootNeedsLogin: '读取 {path} 需要认证，请填写认证信息。',
    required: '服务器强制认证，当前设置不满足要求。请填写 SASL 或 digest 认证信息。',
    refused: '服务器拒绝了认证信息。请检查认证方式（scheme），并确认服务器已配置对应的 authProvider。',
    saslRefused: 'SASL 用户名或密码未通过服务器验证。',
    noSasl: '服务器未启用基于密码的 SASL。需要配置 SASL 的 authProvider，以及包含 Server 段的 JAAS 文件。',
    lost: '首次读取尚未返回，会话就已断开。请查看服务器日志。',
  },
  endpoint: {
    adminServer: '服务器不响应 {word}，控制台改从 AdminServer 读取同样的信息。',
    prometheus: '服务器不响应 mntr，控制台改从 Prometheus 端点读取指标。',
    foreign:
      '服务器不响应 mntr，所配端口上的 AdminServer 又属于另一台服务器，大部分指标将缺失。请更正 AdminServer 地址，或开放 mntr。',
  },
  mismatch: {
    shared: '{address} 背后有多台服务器（如负载均衡）。如需查看每台的指标，请改填每台服务器自己的地址。',
    sharedBy: '{address} 背后有多台服务器（如负载均衡）。如需查看每台的指标，请改填：{members}',
    standalone:
      '{members} {count, plural, other {以单机模式运行}}，与其他地址不属于同一集群。请只填一台单机服务器，或同一集群的各台服务器。',
    servers: '{member} 与 {others} 的 server.N 配置中没有相同的地址，很可能属于不同集群。请分别添加。',
    sameId:
      '{members} 的 ID 都是 {id}：要么是同一台服务器的不同地址，要么 myid 重复。每台服务器只需填写一次。',
    leaders: '{members} 都是 Leader：要么属于不同集群，要么同一台服务器填了两次。',
  },
  refused: {
    mntr: '服务器未开放 mntr，大部分指标将缺失。',
    conf: '服务器未开放 conf，无法查看和对比配置。',
  },
  unanswered: '服务器未响应 {word}，不影响浏览和编辑。',
};
