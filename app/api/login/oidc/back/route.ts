import { visitRoute } from '@/lib/services/http';
import { backFromOidc } from '@/lib/services/entry/login/oidc';

export const dynamic = 'force-dynamic';

/** The address that the provider must know (`redirect_uri`). */
export const GET = visitRoute(backFromOidc);
