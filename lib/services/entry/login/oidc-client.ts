import 'server-only';
import {
  allowInsecureRequests,
  ClientError,
  ClientSecretBasic,
  ClientSecretPost,
  clockTolerance,
  customFetch,
  discovery,
  enableNonRepudiationChecks,
  None,
  type ClientAuth,
  type Configuration,
  type CustomFetch,
} from 'openid-client';
import type { OidcLogin } from '@/lib/config/access-settings';
import { fetchOutbound } from '@/lib/services/core/http/outbound';
import { possibleProxyRefusal } from '@/lib/connect/http/outbound-client';

// openid-client is certified by the OpenID Foundation.

/**
 * Runs OIDC discovery for each login. Nothing is cached, so new keys and endpoints apply immediately, and the console
 * can start while the provider is down.
 */

/** Without a tolerance, a few seconds of clock skew make a token "issued in the future". */
export const clockToleranceSeconds = 60;

/** Some providers accept the secret only in the header or only in the body, and not all of them announce which. */
export type SecretIn = 'usual' | 'other';

function authentication({ secret }: OidcLogin, secretIn: SecretIn): ClientAuth {
  if (secret === null) return None();
  const inHeader = ClientSecretBasic(secret.reveal());
  const inBody = ClientSecretPost(secret.reveal());
  return (server, ...rest) => {
    const takesHeader =
      server.token_endpoint_auth_methods_supported?.includes('client_secret_basic') !== false;
    return (takesHeader === (secretIn === 'usual') ? inHeader : inBody)(server, ...rest);
  };
}

/** All requests of one step share its deadline. Otherwise each of them could take the whole time. */
function fetchUntil(deadline: AbortSignal): CustomFetch {
  return async (url, { method, headers, body }) => {
    const response = await fetchOutbound(url, {
      method,
      headers,
      body: body as string | URLSearchParams | null,
      signal: deadline,
    });
    const isOfProvider =
      response.headers.has('www-authenticate') || /json/.test(response.headers.get('content-type') ?? '');
    const cause = isOfProvider ? null : possibleProxyRefusal(url, response.status);
    if (cause === null) return response as unknown as Response;
    await response.body?.cancel();
    throw new TypeError('fetch failed', { cause });
  };
}

/** Returns the provider's spelling of the issuer if it differs only in a trailing slash. */
function issuerWithSlash(error: unknown, issuer: string): string | null {
  if (!(error instanceof ClientError)) return null;
  const { attribute, body } = (error.cause ?? {}) as { attribute?: unknown; body?: { issuer?: unknown } };
  if (attribute !== 'issuer' || typeof body?.issuer !== 'string') return null;
  const bare = (text: string) => text.replace(/\/$/, '');
  return body.issuer !== issuer && bare(body.issuer) === bare(issuer) ? body.issuer : null;
}

export async function providerOf(
  login: OidcLogin,
  deadline: AbortSignal,
  secretIn: SecretIn = 'usual',
): Promise<Configuration> {
  const ask = (issuer: string) =>
    discovery(
      new URL(issuer),
      login.clientId,
      { [clockTolerance]: clockToleranceSeconds },
      authentication(login, secretIn),
      {
        [customFetch]: fetchUntil(deadline),
        execute: issuer.startsWith('http:')
          ? [enableNonRepudiationChecks, allowInsecureRequests]
          : [enableNonRepudiationChecks],
      },
    );
  try {
    return await ask(login.issuer);
  } catch (error) {
    const issuer = issuerWithSlash(error, login.issuer);
    if (issuer === null) throw error;
    return ask(issuer);
  }
}
