import { checks } from './checks';
import { lenses } from './lenses';
import { login } from './login';
import { restarts } from './restarts';
import { tunnel } from './tunnel';

export const zhCN = { explanation: '{is}。{next}', checks, lenses, login, restarts, tunnel };
