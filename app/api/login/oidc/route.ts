import { visitRoute } from '@/lib/services/http';
import { providerLoginQuery } from '@/lib/api/login';
import { startOidc } from '@/lib/services/entry/login/oidc';

/** Redirects the browser to the identity provider. The provider's application portal can link here. */
export const GET = visitRoute(startOidc, { query: providerLoginQuery });
