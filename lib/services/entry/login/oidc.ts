import 'server-only';
import {
  authorizationCodeGrant,
  buildAuthorizationUrl,
  calculatePKCECodeChallenge,
  type Configuration,
} from 'openid-client';
import { ApiError } from '@/lib/api/errors';
import { safeRedirectPath } from '@/lib/base/redirect-path';
import { inLanguage } from '@/lib/base/localized-text';
import type { OidcLogin } from '@/lib/config/access-settings';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { languageOf } from '@/lib/i18n/request-locale';
import { beginLogin, refuseLogin } from './begin';
import { ProviderLoginError } from './provider-login-error';
import { storeLoginError } from './login-errors';
import {
  resumeAttempt,
  oidcCallbackUrl,
  newAttempt,
  publicUrl,
  parseOidcState,
  type OidcAttempt,
  type OidcState,
} from './oidc-attempt';
import { clockToleranceSeconds, providerOf } from './oidc-client';
import { clockSkewError, toProviderLoginError, isClientRefused } from './oidc-errors';
import { identityOf } from './oidc-identity';

/** OpenID Connect login: the redirect to the provider, and the callback. Both reply with a redirect, even on failure. */

/** Short, because the user is waiting. */
const timeoutMs = 8_000;

function settings(): OidcLogin {
  const login = consoleHost().settings.access.login?.oidc ?? null;
  if (login === null)
    throw new ApiError('BAD_REQUEST', 'OpenID Connect login is not configured for this console.');
  return login;
}

function redirect(address: string, cookies: readonly string[]): Response {
  const headers = new Headers({ location: address, 'cache-control': 'no-store' });
  for (const cookie of cookies) headers.append('set-cookie', cookie);
  return new Response(null, { status: 303, headers });
}

function failed(request: Request, error: unknown, next: string, cookies: readonly string[]): Response {
  const { text, message } = toProviderLoginError(error, new URL(settings().issuer).host);
  refuseLogin(request, 'oidc', null, message);
  const query = new URLSearchParams({ next, fault: storeLoginError(inLanguage(text, languageOf(request))) });
  return redirect(`${publicUrl()}/login?${query.toString()}`, cookies);
}

async function toProvider(request: Request, flow: OidcState): Promise<Response> {
  const login = settings();
  try {
    const provider = await providerOf(login, AbortSignal.timeout(timeoutMs));
    const { attempt, cookies } = newAttempt(request, flow);
    const address = buildAuthorizationUrl(provider, {
      redirect_uri: oidcCallbackUrl(),
      scope: login.scopes.join(' '),
      state: attempt.state,
      nonce: attempt.nonce,
      code_challenge: await calculatePKCECodeChallenge(attempt.verifier),
      code_challenge_method: 'S256',
    });
    return redirect(address.href, cookies);
  } catch (error) {
    return failed(request, error, flow.next, []);
  }
}

export function startOidc(request: Request): Promise<Response> {
  const next = safeRedirectPath(new URL(request.url).searchParams.get('next'));
  return toProvider(request, { next, isSecond: false });
}

async function redeemCode(request: Request, attempt: OidcAttempt): Promise<string> {
  const login = settings();
  const deadline = AbortSignal.timeout(timeoutMs);
  const grant = async (provider: Configuration) => {
    const tokens = await authorizationCodeGrant(
      provider,
      new URL(`${oidcCallbackUrl()}${new URL(request.url).search}`),
      {
        expectedState: attempt.state,
        expectedNonce: attempt.nonce,
        pkceCodeVerifier: attempt.verifier,
        idTokenExpected: true,
      },
    );
    const claims = tokens.claims()!;
    // The library checks only when a token expires.
    if (claims.iat > clock.now() / 1_000 + clockToleranceSeconds)
      throw clockSkewError(new URL(login.issuer).host, claims.iat);
    return identityOf(login, provider, tokens, claims);
  };
  try {
    return beginLogin(request, await grant(await providerOf(login, deadline)));
  } catch (error) {
    if (login.secret === null || !isClientRefused(error)) throw error;
    return beginLogin(request, await grant(await providerOf(login, deadline, 'other')));
  }
}

export async function finishOidc(request: Request): Promise<Response> {
  const state = new URL(request.url).searchParams.get('state') ?? '';
  const flow = parseOidcState(state);
  if (flow === null) {
    // A retry could loop forever. The other parameters of the URL are untrusted, so they are not shown.
    const provider = new URL(settings().issuer).host;
    const error = new ProviderLoginError('misconfigured', { provider }, 'the provider sends no state back');
    return failed(request, error, '/', []);
  }
  const resumed = resumeAttempt(request, state);
  if (resumed === null) {
    // The browser was closed, or the login started at an address other than publicUrl. A retry from here works.
    if (!flow.isSecond) return toProvider(request, { next: flow.next, isSecond: true });
    const error = new ProviderLoginError(
      'cookieLost',
      { address: publicUrl() },
      'the browser sends no cookie back',
    );
    return failed(request, error, flow.next, []);
  }
  try {
    const cookie = await redeemCode(request, resumed.attempt);
    return redirect(`${publicUrl()}${flow.next}`, [resumed.clearCookie, cookie]);
  } catch (error) {
    return failed(request, error, flow.next, [resumed.clearCookie]);
  }
}
