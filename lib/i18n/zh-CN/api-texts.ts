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
  original: '错误详情（英文）',
  titled: '{title}：{detail}',
};
