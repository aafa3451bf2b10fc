import 'server-only';
import { buildEndSessionUrl } from 'openid-client';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { publicUrl } from './oidc-attempt';
import { providerOf } from './oidc-client';

/** A logout waits no longer for the provider, and then ends at the console alone. */
const withinMs = 3_000;
/** Servers refuse longer addresses. The token of somebody with many groups alone can be longer. */
const addressLengthMax = 6_000;

/**
 * Where the provider ends its own login: without that, the next login would need no password. Null where it has no such page. `id` is
 * what the browser's cookie holds, so ask before the login ends.
 */
export async function logoutAddress(id: string): Promise<string | null> {
  const login = consoleHost().settings.access.login?.oidc ?? null;
  if (login === null || accounts().logins.find(id)?.way !== 'oidc') return null;
  try {
    const provider = await providerOf(login, AbortSignal.timeout(withinMs));
    if (provider.serverMetadata().end_session_endpoint === undefined) return null;
    const after = { post_logout_redirect_uri: `${publicUrl()}/logged-out` };
    const idToken = accounts().logins.idToken(id);
    const { href } = buildEndSessionUrl(
      provider,
      idToken === null ? after : { ...after, id_token_hint: idToken },
    );
    return href.length <= addressLengthMax ? href : buildEndSessionUrl(provider, after).href;
  } catch (error) {
    consoleHost().log.warn(
      { event: 'logoutAtProviderFailed', err: error },
      'the provider does not end its login',
    );
    return null;
  }
}
