import { route } from '@/lib/services/http';
import { tokensResponse } from '@/lib/api/tokens';
import { removeToken } from '@/lib/services/entry/tokens/tokens';

export const DELETE = route({ params: ['id'], auth: 'people', reply: tokensResponse }, ({ params }) =>
  removeToken(params.id),
);
