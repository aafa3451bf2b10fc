import type { readings as source } from '../en/readings';
import type { Translation } from '../shape';

export const readings: Translation<typeof source> = {
  typed: '原文',
  reads: '{type, select, number {读到数字} boolean {读到布尔值} date {读到日期} other {实际读到}}',
  java: 'Java 读到',
  dotenv: 'dotenv 读到',
  invalid: '不是单个合法的值',
  empty: '空',
  questionFor: 'Java 和 dotenv 对 {name} 的解析结果不同，请选择格式。',
  question: '在 {count, number} 个节点中，Java 和 dotenv 对新文本的解析结果不同，请选择格式。',
  misread: '在 {count, number} 个节点中，应用读到的内容将与输入的不一致。',
  spelled: '新文本自带引号或转义，将原样写入 {count, number} 个节点。',
  inRules: '如需调整，请在“忽略与替换规则”中设置“引号和转义”。',
  format: '格式',
  properties: 'Java properties',
  env: '.env',
  other: '都不是',
  escapes: '引号和转义',
  auto: '缺少时添加',
  always: '始终添加',
  never: '不添加',
};
