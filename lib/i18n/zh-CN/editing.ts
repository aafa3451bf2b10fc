import type { editing as source } from '../en/editing';
import type { Translation } from '../shape';

export const editing: Translation<typeof source> = {
  discard: '放弃',
};
