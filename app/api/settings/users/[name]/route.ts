import { settingsRoute } from '@/lib/services/http';
import { usersResponse, userUpdateRequest } from '@/lib/api/users';
import { removeUser, updateUser } from '@/lib/services/entry/users/users';

export const PUT = settingsRoute(
  { params: ['name'], act: 'userEdit', body: userUpdateRequest, reply: usersResponse },
  ({ request, params, body }) => updateUser(request, params.name, body),
);

export const DELETE = settingsRoute(
  { params: ['name'], act: 'userRemove', reply: usersResponse },
  ({ params }) => removeUser(params.name),
);
