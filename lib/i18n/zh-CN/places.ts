import type { places as source } from '../en/places';
import type { Translation } from '../shape';

export const places: Translation<typeof source> = {
  title: '书签与最近访问',
  bookmarks: '书签',
  recent: '最近访问',
  count: '{count} / {max}',
  countFull: '书签已达上限（{max} 个），移除后才能添加。',
  noBookmarks: '暂无书签',
  noBookmarksNext: '点击路径旁的星标即可添加。书签保存在当前浏览器中。',
  noRecent: '暂无访问记录',
  noRecentNext: '打开过的节点会显示在这里。',
  forget: '清空记录',
  name: '书签 {path} 的名称',
  rename: '重命名',
  renameOf: '重命名书签 {path}',
  removeOf: '移除书签 {path}',
  add: '添加书签',
  remove: '移除书签',
  full: '最多添加 {max} 个书签',
  fullNext: '请先移除部分书签。',
  gone: '书签对应的节点不存在',
  start: '未选择节点',
  startNext: '请在数据树中选择节点，或打开最近访问的节点。',
};
