import type { advisories as en } from '../en/advisories';
import type { Translation } from '../shape';

export const advisories: Translation<typeof en> = {
  verdicts: { applies: '受影响', unknown: '可能受影响', ruledOut: '不受影响' },
  fixedIn: '修复版本',
  ruledOut: '不影响此集群的 CVE',
  beforeUpgrade: '升级前须知',
  limits:
    'Debian 等发行版修复 CVE 时不改版本号，请同时查阅发行版的安全公告。配置信息来自 AdminServer，需要 members 权限才能查看。这里不包含 Java 和依赖库的 CVE。',
  cves: {
    'CVE-2026-115448': '有权创建节点的客户端可以构造极深的层级，导致服务器每次生成快照和启动都失败。',
    'CVE-2026-100302': '对大节点发送一个很小的批量读请求，就可能耗尽服务器内存。',
    'CVE-2026-100300': '有权在 /zookeeper/quota 下写入的客户端可以让服务器崩溃，且无法再启动。',
    'CVE-2026-100235': 'ACL 变更提交期间，客户端仍能使用这次变更要收回的权限。',
    'CVE-2026-100252': 'SASL 客户端的 principal 不匹配任何 auth_to_local 规则时，可以冒充任意用户。',
    'CVE-2026-84501': '客户端可以通过 ensemble 认证方式伪造服务器的日志行。',
    'CVE-2026-84439': '客户端可以伪造服务器审计日志中的字段。',
    'CVE-2026-79993': '任何客户端都能绕过 ACL，删除没有子节点的持久节点。',
    'CVE-2026-59969': '在 FIPS 模式下，服务器之间的 TLS 会接受签发给其他主机的受信任证书。',
    'CVE-2026-59739': '客户端携带监听重连时，可以探知受保护的节点是否存在。',
    'CVE-2026-24308': 'Java 客户端会把配置输出到日志，包括密码等敏感信息。',
    'CVE-2026-24281': '伪造 DNS 反向解析记录，可以绕过 TLS 的主机名校验。',
    'CVE-2025-58457': '即使客户端对根节点的权限不足，AdminServer 也会执行 snapshot 和 restore。',
    'CVE-2024-51504': '伪造 HTTP 请求头，可以绕过 AdminServer 的 IP 地址校验。',
    'CVE-2024-23944': '持久监听会泄露客户端无权读取的节点路径。',
    'CVE-2023-44981': '服务器之间启用 SASL 时，不含主机名的 principal 可以加入集群并修改数据。',
    'CVE-2019-0201': '任何客户端都能读取 digest ACL 中的密码哈希。',
    'CVE-2018-8012':
      '服务器之间不做认证，任何能访问其端口的主机都可以加入集群。修复还需要启用服务器之间的 SASL。',
    'CVE-2017-5637': '只要能访问客户端端口，就可以用 wchp 或 wchc 让服务器过载。',
    'CVE-2016-5017': '命令过长会导致 C 命令行工具 cli_st 和 cli_mt 缓冲区溢出。',
  },
  reasons: {
    always: '无法通过配置规避。',
    writers: '升级前，请用 ACL 限制谁能执行这类操作。',
    acls: '凡是依赖 ACL 的地方都会受到影响。',
    settings: '当前生效：',
    checkSettings: '这里读不到配置。请确认服务器是否配置了：',
    standalone: '单机模式没有服务器之间的连接。',
    ensembleProvider: '有 authProvider 配置加载了 EnsembleAuthenticationProvider。',
    noEnsembleProvider: '没有 authProvider 配置加载 EnsembleAuthenticationProvider。',
    checkEnsembleProvider: '请检查是否有 authProvider 配置加载了 EnsembleAuthenticationProvider。',
    noTls: '客户端连接和服务器之间的连接都没有启用 TLS。',
    checkTls: '请确认服务器是否在非 FIPS 模式下使用 TLS，并开启了主机名校验。',
    checkRootAcl: '请检查集群根节点的 ACL，以及 AdminServer 是否开启。',
    rootAclIsSafe: '根节点的 ACL 中没有此漏洞可利用的条目。',
    checkAdminServer: '根节点的 ACL 满足利用条件。请检查 AdminServer 是否开启。',
    adminCommands: 'AdminServer 提供 snapshot 或 restore，且根节点的 ACL 满足利用条件。',
    kerberos: '控制台通过 Kerberos 登录，说明已启用 SASL。请确认 auth_to_local 覆盖了所有受信任的 realm。',
    checkSasl: '请确认客户端是否通过 SASL 登录，以及 auth_to_local 是否覆盖了所有受信任的 realm。',
    checkClients: '请检查应用所用的客户端库版本。',
    digest: '此集群使用 digest 认证。',
    checkDigests: '请检查是否有 ACL 使用 digest 认证。',
    checkShell: '请检查是否有脚本调用这些工具。服务器本身不受影响。',
    unassessed: '此版本已停止维护，Apache 未做评估，请按受影响处理。',
    vendorBuild: 'Apache 相同版本号的发行版受影响。请向供应商确认此版本是否已修复。',
  },
  traps: {
    lineByLine: 'Apache 建议每次只升一个次版本，并升到这个系列的最新版。',
    through346: '滚动升级到 3.5，要求当前版本不低于 3.4.6。',
    noSnapshot:
      '从未生成过快照的服务器升级到 3.5 后，会报“No snapshot found”并退出。请先备份数据，再加上 snapshot.trust.empty=true 启动一次。这一步不要用 3.5.6，它可能导致单机模式的数据丢失。',
    adminPort: '从 3.5 起，AdminServer 使用 8080 端口。如果端口已被占用，请设置 admin.serverPort。',
    wordList: '从 3.5.3 起，默认只开放四字命令 srvr。请把监控所需的命令加入 4lw.commands.whitelist。',
    electionAlg: '3.6 只支持 electionAlg=3。如果当前是其他值，请先停止所有服务器再修改。',
    multiAddress: '所有服务器都升级到 3.6 及以上版本后，才能开启 multiAddress.enabled。',
    logback: '从 3.8 起，服务器改用 Logback 输出日志。请把 log4j.properties 中的配置迁移到 logback.xml。',
    existsAcl: '从 3.8.4 和 3.9.2 起，exists 需要节点的 READ 权限，否则客户端会收到 NoAuth。',
    fipsDefault:
      '从 3.9 起，默认开启 FIPS 模式。这会改变 TLS 的主机名校验，后续版本还会在此模式下禁用 DIGEST-MD5。如需保持原有行为，请设置 fips-mode=false。',
    adminSnapshots:
      '从 3.9 起，AdminServer 可以下载和替换全部数据。请收紧根节点的 ACL，或把 admin.snapshot.enabled 和 admin.restore.enabled 设为 false。',
    reverseDns:
      '从 3.8.6 和 3.9.5 起，客户端 TLS 不再回退到 DNS 反向解析，因此证书必须包含实际使用的地址。服务器之间的连接仍会回退，除非设置 ssl.quorum.allowReverseDnsLookup=false。',
    multiReadLimits:
      'CVE-2026-100302 的修复限制了批量读的操作数和响应大小。如果有客户端会发送较大的批量读请求，请先测试。',
  },
};
