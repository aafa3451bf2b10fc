import { type Explained, explanation, say } from '@/lib/base/words';
import { DialFault, isDialFault } from '@/lib/client/dial-fault';

/** A failure of a jump host or proxy. It does not imply that the members behind it are down. */

const checkHost = say('Check its address, and that it runs.', '请检查它的地址，并确认它正在运行。');

/** Each `is` follows the name of the hop. */
const causes = {
  noAddress: () => ({
    is: say('has a host name that does not resolve', '的主机名无法解析'),
    next: say('Check the name in the configuration and in DNS.', '请检查配置和 DNS 中的名称。'),
  }),
  refused: () => ({ is: say('refuses connections', '拒绝连接'), next: checkHost }),
  unreachable: (why: string) => ({
    is: say(`cannot be reached (${why})`, `无法连接（${why}）`),
    next: checkHost,
  }),
  silent: () => ({
    is: say('does not answer', '没有应答'),
    next: say(
      'It hangs, or a firewall drops its packets. Check the host and the network.',
      '它已挂起，或防火墙丢弃了数据包。请检查主机和网络。',
    ),
  }),
  closed: (why: string) => ({
    is: say(`ended the connection (${why})`, `断开了连接（${why}）`),
    next: say('Check its port, and read its log.', '请检查它的端口并查看其日志。'),
  }),
  unknownKey: (fingerprint: string, file: string, line: string) => ({
    line,
    is: say(`has an unknown host key (${fingerprint})`, `的主机密钥未知（${fingerprint}）`),
    next: say(
      `If this fingerprint is right, add this line to ${file}: ${line}`,
      `如果指纹无误，请把这一行加入 ${file}：${line}`,
    ),
  }),
  changedKey: (fingerprint: string, place: string) => ({
    is: say(`has a changed host key (${fingerprint})`, `的主机密钥已改变（${fingerprint}）`),
    next: say(
      `Warning: somebody may intercept the connection. The old key is at ${place}. Remove that line only if the host’s owner confirms the new key.`,
      `警告：可能有人正在拦截连接。旧密钥位于 ${place}。只有在主机所有者确认新密钥后才可删除该行。`,
    ),
  }),
  revokedKey: (place: string) => ({
    is: say(`has a host key that ${place} revokes`, `的主机密钥已被 ${place} 吊销`),
    next: say('Give the host a new key.', '请为该主机更换密钥。'),
  }),
  noKey: (why: string) => ({
    is: say(`needs a key, and the console has none (${why})`, `需要密钥，但控制台没有可用的密钥（${why}）`),
    next: say(
      'Set ssh.keyFile, with secretEnv or secretFile for its passphrase, or use an agent.',
      '请设置 ssh.keyFile（口令通过 secretEnv 或 secretFile 提供），或使用 agent。',
    ),
  }),
  keyRefused: (user: string, offered: string) => ({
    is: say(
      `refuses the key for ${user} (offered: ${offered})`,
      `拒绝了 ${user} 的密钥（已提供：${offered}）`,
    ),
    next: say(
      `Check the user name, and add the public key to authorized_keys of ${user}.`,
      `请检查用户名，并把公钥加入 ${user} 的 authorized_keys。`,
    ),
  }),
  forbidden: (target: string) => ({
    is: say(`forbids forwarding to ${target}`, `禁止转发到 ${target}`),
    next: say(
      'Check AllowTcpForwarding and PermitOpen in its sshd_config, and the options of the key in authorized_keys.',
      '请检查其 sshd_config 中的 AllowTcpForwarding 和 PermitOpen，以及 authorized_keys 中该密钥的选项。',
    ),
  }),
  proxyLogin: () => ({
    is: say('refuses the login', '拒绝登录'),
    next: say('Check socks5.username and its password.', '请检查 socks5.username 及其密码。'),
  }),
  proxyRule: (target: string) => ({
    is: say(`forbids connections to ${target}`, `禁止连接到 ${target}`),
    next: say('Allow the address in the rules of the proxy.', '请在代理的规则中允许该地址。'),
  }),
  configuration: (why: string) => ({
    is: say(`has an SSH configuration that cannot be used (${why})`, `的 SSH 配置无法使用（${why}）`),
    next: say(
      'Correct the file. The console reads it again by itself.',
      '请修正该文件，控制台会自动重新读取。',
    ),
  }),
} satisfies Readonly<Record<string, (...facts: string[]) => Explained>>;

type Cause = keyof typeof causes;

const nouns = {
  jump: say('The jump host', '跳板机'),
  host: say('The host', '主机'),
  proxy: say('The SOCKS5 proxy', 'SOCKS5 代理'),
} as const;

export interface NamedHop {
  readonly kind: keyof typeof nouns;
  /** `ops@bastion:22` */
  readonly label: string;
}

export type HopFault = DialFault & { readonly explained: Explained };

/** The cause becomes the fault's `code`. */
export function hopFault<One extends Cause>(
  { kind, label }: NamedHop,
  cause: One,
  ...facts: Parameters<(typeof causes)[One]>
): HopFault {
  const { is, ...advice } = (causes[cause] as (...facts: string[]) => Explained)(...facts);
  const noun = nouns[kind];
  const explained = { is: say(`${noun.en} ${label} ${is.en}`, `${noun.zh} ${label} ${is.zh}`), ...advice };
  return Object.assign(new DialFault(explanation(explained).en, 'hop', cause, null, null, {}), { explained });
}

export const isHopFault = (error: unknown): error is HopFault => isDialFault(error) && error.step === 'hop';

/** Converts a failure to connect to the hop. An error of an earlier hop is returned unchanged. */
export function notReached(hop: NamedHop, error: unknown): HopFault {
  if (isHopFault(error)) return error;
  const { code, message, name } = error as NodeJS.ErrnoException;
  if (code === 'ECONNREFUSED') return hopFault(hop, 'refused');
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return hopFault(hop, 'noAddress');
  if (code === 'ETIMEDOUT' || name === 'AbortError') return hopFault(hop, 'silent');
  return hopFault(hop, 'unreachable', message);
}

/** Maps the messages of sshd and SOCKS proxies to Node's error codes. */
const codes: readonly (readonly [RegExp, string])[] = [
  [/refused/i, 'ECONNREFUSED'],
  [/not known|no address|nodename|does not resolve/i, 'ENOTFOUND'],
  [/name resolution|try again/i, 'EAI_AGAIN'],
  [/no route|unreachable/i, 'EHOSTUNREACH'],
  [/timed out|expired/i, 'ETIMEDOUT'],
];

/** The hop works, but it could not connect to the target. */
export function targetFault({ label }: NamedHop, reason: string): DialFault {
  const code = codes.find(([words]) => words.test(reason))?.[1] ?? '';
  const step = code === 'ENOTFOUND' || code === 'EAI_AGAIN' ? 'name' : 'connection';
  return new DialFault(`${reason.slice(0, 200)}, through ${label}`, step, code, `through ${label}`, null, {});
}
