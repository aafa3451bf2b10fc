import { describe, test } from 'vitest';
import { clientEvents } from './log-findings/clients';
import { memberEvents } from './log-findings/members';
import { Scene } from './log-findings/scene';
import { startEvents } from './log-findings/starts';

/** Provokes each event on both servers. Their logs must have the same phrases, and give the console the same finding. */

describe.each(['zoodeck', 'apache 3.9'] as const)('%s', (kind) => {
  test.each(Object.entries({ ...startEvents, ...clientEvents, ...memberEvents }))(
    'logs %s',
    async (_event, provoke) => provoke(await Scene.open(kind)),
  );
});
