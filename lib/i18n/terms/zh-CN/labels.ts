import type { labels as source } from '../en/labels';
import type { Translation } from '../../shape';

export const labels: Translation<typeof source> = {
  title: 'ZooKeeper 术语',
  search: '搜索术语、命令和配置项',
  groups: {
    ensemble: '集群与服务器',
    data: '节点',
    clients: '客户端',
    access: '权限',
    guarantees: 'ZooKeeper 的一致性保证',
    uses: 'ZooKeeper 的应用场景',
    commands: '四字命令',
  },
  settingsOf: '配置项：{group}',
  count: { one: '1 个词条', many: '{count} 个词条' },
  none: '没有包含“{text}”的词条',
  noneNext: '请缩短关键词，或换一种写法。',
  clear: '清除搜索',
  example: '例如：',
  related: '相关术语',
  back: '返回',
  all: '全部术语',
  defaultValue: '默认值',
  set: '配置方式',
  inFile: '写入 `zoo.cfg`，重启服务器后生效',
  asProperty: '在 `SERVER_JVMFLAGS` 中添加 `-D{name}=…`，不能写在 `zoo.cfg` 中',
  bundled: '内置服务器',
  unused: '忽略此配置项',
  refused: '不支持此配置项，开启后无法启动',
};
