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
import { fetchOutside } from '@/lib/services/core/http/outbound';

/**
 * The provider as it describes itself now. Nothing of it is kept between logins, so new keys and endpoints count at once, and a console
 * that started while the provider was down needs nothing.
 */

/** Clocks differ by seconds; tokens are told to be "issued in the future" then. */
export const clockToleranceSeconds = 60;

/** Some take the secret in one place only, and not all of them say in which. */
export type SecretIn = 'usual' | 'other';

function authentication({ secret }: OidcLogin, place: SecretIn): ClientAuth {
  if (secret === null) return None();
  const [inHeader, inBody] = [ClientSecretBasic(secret.reveal()), ClientSecretPost(secret.reveal())];
  return (server, ...rest) => {
    const takesHeader =
      server.token_endpoint_auth_methods_supported?.includes('client_secret_basic') !== false;
    return (takesHeader === (place === 'usual') ? inHeader : inBody)(server, ...rest);
  };
}

/** All requests of one step share its deadline: each by itself could take the whole time. */
function fetchUntil(deadline: AbortSignal): CustomFetch {
  return async (url, { method, headers, body, redirect }) =>
    (await fetchOutside(url, {
      method,
      headers,
      body: body as string | URLSearchParams | null,
      redirect,
      signal: deadline,
    })) as unknown as Response;
}

/** The provider's own way to write its address, where only a slash at the end differs. */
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
  place: SecretIn = 'usual',
): Promise<Configuration> {
  const ask = (issuer: string) =>
    discovery(
      new URL(issuer),
      login.clientId,
      { [clockTolerance]: clockToleranceSeconds },
      authentication(login, place),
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
