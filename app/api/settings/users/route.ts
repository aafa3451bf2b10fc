import { settingsRoute } from '@/lib/services/http';
import { newUserRequest, usersResponse } from '@/lib/api/users';
import { addUser, listUsers } from '@/lib/services/entry/users/users';

export const GET = settingsRoute({ reply: usersResponse }, listUsers);

export const POST = settingsRoute(
  { act: 'userAdd', body: newUserRequest, reply: usersResponse },
  ({ body }) => addUser(body),
);
