import type { refusalPage as source } from '../en/refusal-page';
import type { Translation } from '../shape';

export const refusalPage: Translation<typeof source> = {
  host: {
    title: '不能通过此主机名访问控制台',
    next: '请使用控制台启动时输出的地址，或将此主机名加入 ZOODECK_ALLOWED_HOSTS 后重启。',
  },
  request: {
    title: '请求无效',
    next: '请检查地址。如果使用了代理，还需检查代理添加的请求头。',
  },
  starting: { title: '控制台正在启动', next: '请过几秒再试。' },
};
