import type { login as source } from '../../en/server/login';
import type { Translation } from '../../shape';

export const login: Translation<typeof source> = {
  unavailable: '{provider} 无响应。请重试，或换一种登录方式。原因见控制台日志。',
  misconfigured: '{provider} 的登录配置有误。请联系控制台的运维人员，原因见控制台日志。',
  clock:
    '两边的时钟相差 {minutes} 分钟：{provider} 为 {theirs}，控制台为 {ours}。请校准有误的时钟后重新登录。',
  cookieLost: '浏览器没有保存登录所需的 Cookie。请允许 {address} 使用 Cookie，并通过此地址打开控制台。',
  refused: '{provider} 拒绝了登录：{reason}',
  noName:
    '{provider} 没有返回用户身份：缺少 claim {claim}。运维人员可改用其他 claim（login.oidc.userClaim）。',
  emailUnverified: '邮箱尚未在 {provider} 通过验证。请先完成验证，再重新登录。',
};
