import type { startPage as source } from '../en/start-page';
import type { Translation } from '../shape';

export const startPage: Translation<typeof source> = {
  title: 'Zoodeck 正在启动',
  intro: '首次启动和每次更新后需要构建控制台，大约需要一分钟。就绪后，此页面会自动打开控制台。',
  openIntro: '加载一百万个节点只需几秒，随后本页会打开控制台。',
  steps: {
    snapshot: '加载快照',
    build: '构建控制台',
    members: '启动内置 ZooKeeper',
    console: '打开控制台',
  },
  states: { done: '已完成', running: '进行中', waiting: '等待中' },
  elapsed: '已用时间',
  failedTitle: 'Zoodeck 启动失败',
  failed: '原因显示在终端中。解决后重新运行 npm start，此页面会自动继续。',
  stoppedTitle: 'Zoodeck 未在运行',
  stopped: '启动已中断。重新运行 npm start 后，此页面会自动继续。',
};
