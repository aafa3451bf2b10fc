import { route } from '@/lib/services/http';
import { meResponse } from '@/lib/api/login';
import { currentActor } from '@/lib/services/core/access/actor';
import { meOf } from '@/lib/services/entry/login/me';

/** Returns the current user and the available login methods. */
export const GET = route({ auth: 'everybody', reply: meResponse }, () => {
  const { person } = currentActor();
  return meOf(person === 'console' ? null : person);
});
