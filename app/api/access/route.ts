import { route } from '@/lib/services/http';
import { accessQuery, accessResponse } from '@/lib/api/access';
import { explainAccess } from '@/lib/services/entry/login/explain';

export const dynamic = 'force-dynamic';

export const GET = route({ door: 'people', query: accessQuery, reply: accessResponse }, ({ query }) =>
  explainAccess(query),
);
