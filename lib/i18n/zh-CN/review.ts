import type { review as source } from '../en/review';
import type { Translation } from '../shape';

export const review: Translation<typeof source> = {
  details: '详情',
  incomplete: '无法加载警告。您仍可继续。',
  syntax: '{count, number} 个值的语法无效：',
  exposed:
    '{parent} 受保护，但 {count, number} 个新 znode 自带的 ACL 允许所有人{permission, select, READ {读取} other {写入}}。',
  unprotectable: '其中 {count, number} 个无法使用父 znode 的 ACL。',
  parentAcl: '使用 {parent} 的 ACL',
  ownAcl: '保持开放',
};
