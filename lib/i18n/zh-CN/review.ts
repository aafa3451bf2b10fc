import type { review as source } from '../en/review';
import type { Translation } from '../shape';

export const review: Translation<typeof source> = {
  details: '详情',
  times: '（{count, number} 处）',
  inZnodes: '共 {count, number} 个节点',
  inAtLeast: '至少 {count, number} 个节点',
  notShown: '未显示变更内容',
  morePaths: '另有 {count, number} 个节点',
  otherChanges: '显示其余 {count, number} 个节点的变更',
  incomplete: '无法加载警告。您仍可继续。',
  syntax: '{count, number} 个值的语法无效：',
  exposed:
    '{parent} 受保护。如果不使用它的 ACL，所有人都能{permission, select, READ {读取} other {写入}}其下的新节点。',
  unprotectable: '控制台无法使用该 ACL，{count, number} 个节点将保持开放。',
  parentAcl: '使用 {parent} 的 ACL',
  ownAcl: '保持开放',
};
