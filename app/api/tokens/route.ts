import { route } from '@/lib/services/http';
import { newTokenRequest, newTokenResponse, tokensResponse } from '@/lib/api/tokens';
import { makeToken, tokensOf } from '@/lib/services/entry/tokens/tokens';

export const GET = route({ auth: 'people', reply: tokensResponse }, tokensOf);

export const POST = route({ auth: 'people', body: newTokenRequest, reply: newTokenResponse }, ({ body }) =>
  makeToken(body),
);
