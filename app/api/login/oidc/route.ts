import { visitRoute } from '@/lib/services/http';
import { startOidc } from '@/lib/services/entry/login/oidc';

export const dynamic = 'force-dynamic';

/** Sends the browser to the provider. Lists of applications at providers lead here. */
export const GET = visitRoute(startOidc);
