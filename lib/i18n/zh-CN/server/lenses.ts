import type { lenses as source } from '../../en/server/lenses';
import type { Translation } from '../../shape';

export const lenses: Translation<typeof source> = {
  notRead: '无法读取：{why}。',
  uncheckedNext: '问题可能已经消失。请用中间件自带的工具确认。',
  hasProblem: '存在问题',
  verdict: '{name} {verdict}',
  masked: '在含有脱敏数据的节点中发现过问题',
  maskedNext: '它的部分节点已脱敏，具体内容因此被隐藏。',
  withheldNext: '您的角色只能查看它的部分节点。这部分的问题见“中间件”页面。',
  atLeast: '≥ {count}',
  noneRead: '已读取部分中没有',
  partial: '{value}（仅读取了部分）',
  outdated: '以下内容可能已过时：{why}。',
  sessionsOff: '未检查进程是否已断开连接：{why}。',
  unreadRoot: '{name} 可能在使用此节点。控制台未能读取它在 {root} 下的数据。',
  partlyRead: '共 {total, number} 个，仅读取了 {read, number} 个',
  rootBelow: '{name} 的数据保存在 {root}。删除此节点会一并删除这些数据。',
  command: '{next} {line}',
  destructiveCommand: '{next}（警告：此命令可能丢失数据。{dataLoss}）{line}',
  aclUsed: '{name} 使用 {root} 下的这些节点，失去访问权限后会出错。',
};
