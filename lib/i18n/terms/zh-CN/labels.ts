import type { labels as source } from '../en/labels';
import type { Translation } from '../../shape';

export const labels: Translation<typeof source> = {
  title: 'ZooKeeper 术语',
  search: '搜索术语、命令和设置',
  groups: {
    ensemble: '集群与成员',
    data: '节点',
    clients: '客户端',
    access: '权限',
    guarantees: 'ZooKeeper 的保证',
    uses: 'ZooKeeper 的用途',
    commands: '四字命令',
  },
  settingsOf: '设置：{group}',
  count: { one: '1 个条目', many: '{count} 个条目' },
  none: '没有包含“{text}”的条目',
  noneNext: '请尝试更短的文字或其他写法。',
  clear: '清除搜索',
  example: '例如：',
  related: '相关术语',
  back: '返回',
  all: '全部术语',
  defaultValue: '默认值',
  set: '设置方法',
  inFile: '写入 `zoo.cfg`，然后重启成员',
  asProperty: '在 `SERVER_JVMFLAGS` 中写 `-D{name}=…`，而不是在 `zoo.cfg` 中',
  bundled: '内置服务器',
  unused: '忽略此设置',
  refused: '不支持此设置，启用时不会启动',
};
