import type { tunnel as source } from '../../en/server/tunnel';
import type { Translation } from '../../shape';

const checkHost = '请检查它的地址，并确认它正在运行。';
const addHostKey = '如果指纹无误，请把这一行加入 {file}：{line}';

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
    silent: '{hop} 没有应答',
    closed: '{hop} 断开了连接（{why}）',
    unknownKey: '{hop} 的主机密钥未知（{fingerprint}）',
    unverifiedKey: '{hop} 的主机密钥未知（{fingerprint}；{why}）',
    changedKey: '{hop} 的主机密钥已改变（{fingerprint}）',
    revokedKey: '{hop} 的主机密钥已被 {place} 吊销',
    noKey: '{hop} 需要密钥，但控制台没有可用的密钥（{why}）',
    keyRefused: '{hop} 拒绝了 {user} 的密钥（已提供：{offered}）',
    untrustedKey: '{hop} 的主机密钥尚未被信任（{fingerprint}）',
    otherKey: '{hop} 的主机密钥与输入的不一致（{fingerprint}）',
    loginRefused: '{hop} 拒绝了 {user} 的密钥或密码',
    forbidden: '{hop} 禁止转发到 {target}',
    proxyLogin: '{hop} 拒绝登录',
    proxyRule: '{hop} 禁止连接到 {target}',
    configuration: '{hop} 的 SSH 配置无法使用（{why}）',
  },
  next: {
    noAddress: '请检查配置和 DNS 中的名称。',
    refused: checkHost,
    unreachable: checkHost,
    silent: '它已挂起，或防火墙丢弃了数据包。请检查主机和网络。',
    closed: '请检查它的端口并查看其日志。',
    unknownKey: addHostKey,
    unverifiedKey: addHostKey,
    changedKey: '警告：可能有人正在拦截连接。旧密钥位于 {place}。只有在主机所有者确认新密钥后才可删除该行。',
    revokedKey: '请为该主机更换密钥。',
    noKey: '请设置 ssh.keyFile（口令通过 secretEnv 或 secretFile 提供），或使用 agent。',
    keyRefused: '请检查用户名，并把公钥加入 {user} 的 authorized_keys。',
    forbidden:
      '请检查其 sshd_config 中的 AllowTcpForwarding 和 PermitOpen，以及 authorized_keys 中该密钥的选项。',
    untrustedKey: '如果指纹无误，请使用此主机密钥：{line}',
    otherKey: '警告：可能有人正在拦截连接。只有在主机所有者确认新密钥后才可更换。',
    loginRefused: '请检查用户名以及密钥或密码。',
    proxyLogin: '请检查 socks5.username 及其密码。',
    proxyRule: '请在代理的规则中允许该地址。',
    configuration: '请修正该文件，控制台会自动重新读取。',
  },
};
