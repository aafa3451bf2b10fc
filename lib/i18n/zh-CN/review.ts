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
  incomplete: '风险提示加载失败，仍可继续操作。',
  syntax: '{count, number} 个节点的数据有语法错误：',
  exposed:
    '{parent} 受保护。如果不沿用它的 ACL，任何人都能{permission, select, READ {读取} other {写入}}其下新建的节点。',
  unprotectable: '控制台无法沿用该 ACL，{count, number} 个节点仍将对所有人开放。',
  access: {
    title: '{count, number} 个节点的访问权限有变化：',
    list: '权限变化',
    more: '显示其余 {count, number} 条',
    opened:
      '{count, number} 个受保护的节点将对所有人开放：任何能连上集群的客户端无需认证即可获得{what}权限。',
    unlisted: '{count, number} 个节点上还有其他身份的权限变化，各节点的 ACL 见“详情”。',
    unknown: '控制台无权读取 {count, number} 个节点的完整 ACL，可能还有其他身份获得或失去权限。',
  },
  otherAcls: '{count, number} 个新节点在来源中的 ACL 与目标端的同类节点不同。',
  parent: {
    title: '{count, number} 个新节点的 ACL 与父节点不同：',
    list: '与父节点的权限差异',
    cannotRead: '{who}：能读取父节点，但无法读取新节点',
    loses: '{who}：只在父节点上有{what}权限',
    gains: '{who}：只在新节点上有{what}权限',
    keeps: '{who}：拥有{what}权限',
    unknown:
      '控制台在父节点上没有 Admin 权限，无法沿用它的 ACL。请确认应用能读取这 {count, number} 个新节点。',
  },
  parentAcl: '沿用 {parent} 的 ACL',
  relativeAcl: '沿用目标端的 ACL',
  ownAcl: '保持开放',
  sourceAcl: '使用来源的 ACL',
};
