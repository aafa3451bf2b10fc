import type { editor as source } from '../en/editor';
import type { Translation } from '../shape';

export const editor: Translation<typeof source> = {
  find: '查找',
};
