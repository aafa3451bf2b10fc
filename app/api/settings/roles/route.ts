import { settingsRoute } from '@/lib/services/http';
import { rolesResponse } from '@/lib/api/roles';
import { listRoles } from '@/lib/services/entry/users/roles';

export const GET = settingsRoute({ reply: rolesResponse }, listRoles);
