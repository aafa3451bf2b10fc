import type { words as source } from '../en/words';
import type { Translation } from '../../shape';
import { access } from './access';
import { clients } from './clients';
import { data } from './data';
import { ensemble } from './ensemble';
import { guarantees, uses } from './uses';

export const words: Translation<typeof source> = {
  ensemble,
  data,
  clients,
  access,
  guarantees,
  uses,
};
