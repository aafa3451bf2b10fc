import { settingsRoute } from '@/lib/services/http';
import { usersResponse, userUpdateRequest } from '@/lib/api/users';
import { removeUser, updateUser } from '@/lib/services/entry/users/users';

export const PUT = settingsRoute(
  { act: 'userEdit', body: userUpdateRequest, reply: usersResponse },
  ({ request, params, body }) => updateUser(request, params.name ?? '', body),
);

export const DELETE = settingsRoute({ act: 'userRemove', reply: usersResponse }, ({ params }) =>
  removeUser(params.name ?? ''),
);
