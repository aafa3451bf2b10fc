import type { apiTexts as source } from '../en/api-texts';
import type { Translation } from '../shape';

export const apiTexts: Translation<typeof source> = {
  bundledEnsemble: '内置集群',
  bundledServer: '内置服务器',
  reasons: {
    startSample: '启动示例',
    removeSample: '移除示例',
    guidedScene: '引导场景',
    emergency: '紧急变更：{reason}',
  },
  markdownFence:
    '内容被包在 Markdown 代码块中。请删除代码块标记所在的行（``` 或 ~~~），以及代码块之外的文字。',
  original: '错误详情（英文）',
  titled: '{title}：{detail}',
};
