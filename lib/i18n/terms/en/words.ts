import { access } from './access';
import { clients } from './clients';
import { data } from './data';
import { ensemble } from './ensemble';
import { guarantees, uses } from './uses';

export const words = { ensemble, data, clients, access, guarantees, uses } as const;
