import type { lenses as source } from '../../en/server/lenses';
import type { Translation } from '../../shape';

export const lenses: Translation<typeof source> = {
  notRead: '无法读取：{why}',
  partlyRead: '已读取 {total, number} 个中的 {read, number} 个',
  rootBelow: '{name} 在 {root} 保存所需数据，它会随此 znode 一起被删除。',
  command: '{next} {line}',
  destructiveCommand: '{next}（警告：此命令可能丢失数据。{dataLoss}）{line}',
};
