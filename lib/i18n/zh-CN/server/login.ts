import type { login as source } from '../../en/server/login';
import type { Translation } from '../../shape';

export const login: Translation<typeof source> = {
  unavailable: '{provider} 没有响应。请重试或使用其他登录方式。原因记录在控制台日志中。',
  misconfigured: '{provider} 的登录配置不正确。请联系控制台的运维人员：原因记录在控制台日志中。',
  clock:
    '两个时钟相差 {minutes} 分钟：{provider} 显示 {theirs}，控制台显示 {ours}。请校正错误的时钟后重新登录。',
  cookieLost: '浏览器没有保存此次登录所需的 Cookie。请允许 {address} 使用 Cookie，并通过该地址打开控制台。',
  refused: '{provider} 拒绝了登录：{reason}',
  noName: '{provider} 没有说明您是谁：缺少声明 {claim}。运维人员可以选择其他声明（login.oidc.userClaim）。',
  emailUnverified: '{provider} 尚未验证您的电子邮件地址。请在那里完成验证后重新登录。',
};
