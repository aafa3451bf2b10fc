import { visitRoute } from '@/lib/services/http';
import { finishOidc } from '@/lib/services/entry/login/oidc';

/** The callback URL that must be registered with the identity provider (`redirect_uri`). */
export const GET = visitRoute(finishOidc);
