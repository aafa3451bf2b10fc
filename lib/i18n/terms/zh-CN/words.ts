import type { words as source } from '../en/words';
import type { Translated } from '../text';
import { access } from './access';
import { clients } from './clients';
import { data } from './data';
import { ensemble } from './ensemble';
import { guarantees, uses } from './uses';

export const words: Translated<typeof source> = {
  ensemble,
  data,
  clients,
  access,
  guarantees,
  uses,
};
