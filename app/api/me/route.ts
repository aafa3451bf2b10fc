import { route } from '@/lib/services/http';
import { meQuery, meResponse } from '@/lib/api/login';
import { currentActor } from '@/lib/services/core/access/actor';
import { meOf, stateOfStamp } from '@/lib/services/entry/login/me';

/** Returns the current user and the available login methods. */
export const GET = route({ auth: 'everybody', query: meQuery, reply: meResponse }, ({ query: { stamp } }) => {
  const { person } = currentActor();
  const me = meOf(person === 'console' ? null : person);
  return stamp === undefined || !me.needsLogin ? me : { ...me, stampState: stateOfStamp(stamp) };
});
