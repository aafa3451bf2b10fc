import type { unread as source } from '../../en/server/unread';
import type { Translation } from '../../shape';

export const unread: Translation<typeof source> = {
  disconnected: '控制台未连接到集群',
  timeout: '服务器响应超时',
  missedEvents: '控制台尚未读取重连期间的变更',
  gone: '{path} 不存在',
};
