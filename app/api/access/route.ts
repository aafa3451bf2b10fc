import { route } from '@/lib/services/http';
import { accessQuery, accessResponse } from '@/lib/api/access';
import { explainAccess } from '@/lib/services/entry/login/explain';

export const GET = route({ auth: 'people', query: accessQuery, reply: accessResponse }, ({ query }) =>
  explainAccess(query),
);
