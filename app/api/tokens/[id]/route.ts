import { route } from '@/lib/services/http';
import { tokensResponse } from '@/lib/api/tokens';
import { removeToken } from '@/lib/services/entry/tokens/tokens';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const DELETE = route({ door: 'people', reply: tokensResponse }, ({ params }) =>
  removeToken(params.id ?? ''),
);
