import type { startPage as source } from '../en/start-page';
import type { Translation } from '../shape';

export const startPage: Translation<typeof source> = {
  title: 'Zoodeck 正在启动',
  intro: '首次启动或更新后需要先构建控制台，约一分钟。完成后自动进入。',
  openIntro: '百万个节点几秒即可加载完，完成后自动进入控制台。',
  steps: {
    snapshot: '加载快照',
    build: '构建控制台',
    members: '启动内置 ZooKeeper',
    console: '打开控制台',
  },
  states: { done: '已完成', running: '进行中', waiting: '等待中' },
  elapsed: '已用时',
  failedTitle: 'Zoodeck 启动失败',
  failed: '请在终端查看原因，解决后重新运行 npm start，本页会自动继续。',
  stoppedTitle: 'Zoodeck 未运行',
  stopped: '启动已中断。重新运行 npm start 后，本页会自动继续。',
  silentTitle: 'Zoodeck 无响应',
  silent: '正在重连。如果长时间未恢复，请检查网络和终端输出。',
};
