import { checks } from './checks';
import { checksOff } from './checks-off';
import { evidence } from './evidence';
import { connectionTest } from './connection-test';
import { lenses } from './lenses';
import { login } from './login';
import { logs } from './logs';
import { restarts } from './restarts';
import { snapshot } from './snapshot';
import { tunnel } from './tunnel';
import { unread } from './unread';
import { whyUnchecked } from './why-unchecked';

/** The texts that the server formats (lib/i18n/localize.ts). Browsers never load them. */
export const en = {
  explanation: '{is}. {next}',
  checks,
  checksOff,
  connectionTest,
  evidence,
  lenses,
  login,
  logs,
  restarts,
  snapshot,
  tunnel,
  unread,
  whyUnchecked,
} as const;
