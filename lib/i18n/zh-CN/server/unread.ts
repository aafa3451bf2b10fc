import type { unread as source } from '../../en/server/unread';
import type { Translation } from '../../shape';

export const unread: Translation<typeof source> = {
  hidden: '控制台无权读取 {path}。',
  tooManyReads: '所需的读取超过 {max} 次。',
  disconnected: '控制台未连接到集群。',
  timeout: '服务器响应超时。',
};
