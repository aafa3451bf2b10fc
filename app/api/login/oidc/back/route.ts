import { visitRoute } from '@/lib/services/http';
import { backFromOidc } from '@/lib/services/entry/login/oidc';

export const dynamic = 'force-dynamic';

/** The callback URL that must be registered with the identity provider (`redirect_uri`). */
export const GET = visitRoute(backFromOidc);
