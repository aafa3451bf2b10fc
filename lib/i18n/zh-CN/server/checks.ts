import type { checks as source } from '../../en/server/checks';
import type { Translation } from '../../shape';

export const checks: Translation<typeof source> = {
  missing: '{path} 不存在',
  exists: '{path} 存在',
  noChildren: '{path} 没有子 znode',
  childCount: '{path} 有 {count} 个子 znode，预期为 {expected}',
  tooOld: '{path} 的值上次变更是在 {age}前，上限为 {limit}',
  differentValue: '{path} 的值与 {other} 不同',
  lacksChildren: '{path} 缺少 {other} 中的部分子 znode',
  notJson: '{path} 的值不是 JSON',
  noField: '{path} 中没有 {field}',
  subjects: { value: '{path} 的值', field: '{path} 的 {field} ' },
  unexpected: '{subject}是 {found}，而不是 {expected}',
  forbidden: '{subject}是 {found}',
  notContained: '{subject}不包含 {expected}',
  unreadable: '无法读取 {path}：{why}',
  why: {
    matchLimit: '该路径匹配的 znode 超过 {max} 个',
    childLimit: '它有 {count} 个子 znode，检查最多列出 {max} 个',
    readLimit: '该检查需要的读取超过 {max} 次',
    byteLimit: '该检查需要读取的值超过 {max} MiB',
    parserLimit: '解析它的值所需的时间或内存超出限制',
    notText: '它的值不是文本',
    masked: '它的值已脱敏',
    acl: '它的 ACL 不允许控制台读取',
    disconnected: '控制台未连接',
    unknownCluster: '配置中没有该集群',
  },
};
