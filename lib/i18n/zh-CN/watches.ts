import type { watches as source } from '../en/watches';
import type { Translation } from '../shape';

export const watches: Translation<typeof source> = {
  title: '监听',
};
