import type { clients as source } from '../en/clients';
import type { Translation } from '../shape';

export const clients: Translation<typeof source> = {
  unknown: '未知客户端',
};
