import type { checksOff as source } from '../../en/server/checks-off';
import type { Translation } from '../../shape';

export const checksOff: Translation<typeof source> = {
  sessions:
    '列出 {connections, number} 个连接和 {ephemerals, number} 个临时节点约需 {size}，超过上限 {limit}',
  connections: '列出 {connections, number} 个连接约需 {size}，超过上限 {limit}',
  watches: '列出 {watches, number} 个监听约需 {size}，超过上限 {limit}',
  measured: '上次读到的会话列表有 {size}，超过上限 {limit}',
  ephemerals: '集群有 {count, number} 个临时节点，超过上限 {limit, number}',
  truncated: '服务器对 {word} 的响应超过上限 {limit}',
  refused: '服务器未开放四字命令 {word}',
  unanswered: '有服务器没有响应 {word}',
  incomplete: '控制台掌握的服务器列表可能不全',
  quotas: '上次读取配额失败',
};
