import { route } from '@/lib/services/http';
import { newTokenRequest, newTokenResponse, tokensResponse } from '@/lib/api/tokens';
import { makeToken, tokensOf } from '@/lib/services/entry/tokens/tokens';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = route({ door: 'people', reply: tokensResponse }, tokensOf);

export const POST = route({ door: 'people', body: newTokenRequest, reply: newTokenResponse }, ({ body }) =>
  makeToken(body),
);
