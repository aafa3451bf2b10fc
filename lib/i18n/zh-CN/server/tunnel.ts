import type { tunnel as source } from '../../en/server/tunnel';
import type { Translation } from '../../shape';

const checkHost = '请检查地址，并确认服务已启动。';
const addHostKey = '如果指纹无误，请将这一行加入 {file}：{line}';

export const tunnel: Translation<typeof source> = {
  hops: {
    jump: '跳板机 {label}',
    host: '主机 {label}',
    proxy: 'SOCKS5 代理 {label}',
  },
  is: {
    noAddress: '{hop} 的主机名无法解析',
    refused: '{hop} 拒绝连接',
    unreachable: '{hop} 无法连接（{why}）',
    silent: '{hop} 无响应',
    closed: '{hop} 断开了连接（{why}）',
    unknownKey: '{hop} 的主机密钥未知（{fingerprint}）',
    unverifiedKey: '{hop} 的主机密钥未知（{fingerprint}；{why}）',
    changedKey: '{hop} 的主机密钥已变更（{fingerprint}）',
    revokedKey: '{hop} 的主机密钥已在 {place} 中吊销',
    noKey: '{hop} 需要密钥，但控制台没有可用的密钥（{why}）',
    keyRefused: '{hop} 拒绝了 {user} 的密钥（已尝试：{offered}）',
    untrustedKey: '{hop} 的主机密钥尚未受信任（{fingerprint}）',
    otherKey: '{hop} 的主机密钥与填写的不一致（{fingerprint}）',
    loginRefused: '{hop} 拒绝了 {user} 的密钥或密码',
    forbidden: '{hop} 禁止转发到 {target}',
    proxyLogin: '{hop} 拒绝登录',
    proxyRule: '{hop} 禁止连接到 {target}',
    configuration: '{hop} 的 SSH 配置无法使用（{why}）',
  },
  next: {
    noAddress: '请检查配置中的主机名和 DNS 记录。',
    refused: checkHost,
    unreachable: checkHost,
    silent: '主机已卡死，或防火墙丢弃了数据包。请检查主机和网络。',
    closed: '请检查端口，并查看对方的日志。',
    unknownKey: addHostKey,
    unverifiedKey: addHostKey,
    changedKey: '警告：可能存在中间人攻击。旧密钥位于 {place}，请先向主机负责人核实新密钥，再删除这一行。',
    revokedKey: '请为主机更换密钥。',
    noKey: '请设置 ssh.keyFile（密钥口令通过 secretEnv 或 secretFile 提供），或使用 SSH agent。',
    keyRefused: '请检查用户名，并将公钥加入 {user} 的 authorized_keys。',
    forbidden:
      '请检查 sshd_config 中的 AllowTcpForwarding 和 PermitOpen，以及 authorized_keys 中此密钥的选项。',
    untrustedKey: '如果指纹无误，请使用此主机密钥：{line}',
    otherKey: '警告：可能存在中间人攻击。请先向主机负责人核实新密钥，再更换。',
    loginRefused: '请检查用户名和密钥（或密码）。',
    proxyLogin: '请检查 socks5.username 和密码。',
    proxyRule: '请在代理规则中放行此地址。',
    configuration: '请修正配置文件，控制台会自动重新读取。',
  },
};
