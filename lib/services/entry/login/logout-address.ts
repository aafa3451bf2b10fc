import 'server-only';
import { buildEndSessionUrl } from 'openid-client';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { publicUrl } from './oidc-attempt';
import { providerOf } from './oidc-client';

/** If the provider does not reply within this time, the user is logged out only at the console. */
const timeoutMs = 3_000;
/** Servers reject longer URLs. The ID token of a user with many groups can exceed this. */
const addressLengthMax = 6_000;

/**
 * Returns the provider's logout URL, or null if it has none. Without that logout, the next login would need no
 * password. `id` is the value of the login cookie, so call this before the login ends.
 */
export async function logoutAddress(id: string): Promise<string | null> {
  const login = consoleHost().settings.access.login?.oidc ?? null;
  if (login === null || accounts().logins.find(id)?.way !== 'oidc') return null;
  try {
    const provider = await providerOf(login, AbortSignal.timeout(timeoutMs));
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
      'the logout at the provider failed',
    );
    return null;
  }
}
