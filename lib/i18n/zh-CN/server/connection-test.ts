import type { connectionTest as source } from '../../en/server/connection-test';
import type { Translation } from '../../shape';

export const connectionTest: Translation<typeof source> = {
  outOfTime: '其他成员耗时过长，未测试该成员。请减少一次测试的成员数。',
  dns: {
    byJumpHost: '名称由跳板机解析。',
    notFound: '无法解析名称 {host}。请检查拼写。名称由控制台的服务器解析，而不是您的浏览器。',
  },
  tcp: {
    refused: '端口 {port} 上没有服务。请更正连接字符串中的端口，或查明该成员停止的原因。',
    timeout: '主机没有应答。请检查地址，以及控制台与成员之间的防火墙。',
    unreachable: '无法连接主机（{code}）。请检查地址和网络。',
  },
  tls: {
    none: 'TLS 握手失败。请使用成员的 secureClientPort，或关闭 TLS。',
    untrusted: '成员的证书不受信任（{code}）。请粘贴签发它的 CA 证书。',
    otherName: '成员的证书签发给了其他名称。请将该名称用作主机名或服务器名称。',
    clientCertificate: '成员要求提供它信任的客户端证书。请粘贴证书及其私钥。',
  },
  session: {
    foreign: '此端口上的服务不是 ZooKeeper。请使用成员的 clientPort。',
    expectsTls: '此端口要求 TLS。请开启 TLS，或使用成员的 clientPort。',
    hangs: '端口接受连接但没有应答。成员已挂起，或该端口属于其他服务。',
    closed: '端口未应答就关闭了连接。它可能要求 TLS、已达到 maxClientCnxns，或者不是 clientPort。',
    closedTls: '端口未应答就关闭了连接。它可能要求客户端证书，或已达到 maxClientCnxns。',
    noQuorum: '成员正在运行，但未达到法定人数。请启动其他成员，或等待选举完成。',
    refused: '成员有应答，但没有建立会话。它可能过载或限制了连接，请查看其日志。',
    noChroot: 'chroot {path} 不存在。请检查拼写，或先创建它。',
  },
  login: {
    none: '未输入凭据。',
    accepted: '成员接受了凭据。',
    confirmed: '密码与此集群中的一条 ACL 相符。',
    unconfirmed:
      '无法验证密码。ZooKeeper 接受任何 digest 密码，而已检查的 {checked, plural, other {#}} 个节点的 ACL 中都没有该用户。',
    denied:
      '密码可能有误。ZooKeeper 接受任何 digest 密码，但已检查的 {checked} 个节点中有 {denied} 个拒绝访问，且没有一个能验证该密码。',
    otherPassword: '密码很可能有误：此集群的一条 ACL 中，该用户使用的是另一个密码。',
    rootClosed: '这些凭据无权访问 /。如果凭据只用于某个子树，请按路径打开该子树；否则请检查用户名和密码。',
    rootDenied: '这些凭据无权访问 {path}。请检查用户名和密码。',
    rootNeedsLogin: '读取 {path} 需要凭据。请输入凭据。',
    required: '成员要求登录，而当前设置未提供所需的登录方式。请输入 SASL 或 digest 凭据。',
    refused: '成员拒绝了凭据。请检查认证方案，并确认成员支持该方案。',
    saslRefused: '成员拒绝了 SASL 用户名或密码。',
    noSasl: '成员不支持基于密码的 SASL。它需要这一行配置，以及包含 Server 段的 JAAS 文件。',
    lost: '首次读取尚未得到应答，会话就已断开。请查看成员的日志。',
  },
  endpoint: {
    adminServer: '该成员不应答 {word}。控制台改从其 AdminServer 读取相同的信息。',
    prometheus: '该成员不应答 mntr。控制台改从其 Prometheus 端点读取指标。',
    foreign:
      '该成员不应答 mntr，且所配置端口上的 AdminServer 属于另一台服务器。在更正 AdminServer 地址或允许 mntr 之前，大部分指标将缺失。',
  },
  mismatch: {
    shared:
      '{address} 指向多个成员（例如负载均衡器），无法显示其角色、速率和选举。请改为列出每个成员各自的地址。',
    sharedBy:
      '{address} 指向多个成员（例如负载均衡器），无法显示其角色、速率和选举。请改为列出这些成员：{members}',
    standalone:
      '{members} {count, plural, other {以单机模式运行}}，与其他地址不属于同一个集群。请只列出一台单机服务器，或同一个集群的成员。',
    servers:
      '{member} 与 {others} 的 server.N 配置没有任何相同的地址，很可能属于不同的集群。请分别添加各个集群。',
    sameId:
      '{members} 报告了相同的 ID {id}。它们可能是同一个成员的多个名称，也可能是 myid 文件相同。每个成员只需列出一次。',
    leaders: '{members} 都报告自己是 Leader。它们可能属于不同的集群，也可能是同一个成员被列出了两次。',
  },
  refused: {
    mntr: '成员不允许 mntr，因此将缺少大部分指标。',
    conf: '成员不允许 conf，因此无法显示或比较它的配置。',
  },
  unanswered: '成员没有应答 {word}。这不影响浏览和编辑。',
};
