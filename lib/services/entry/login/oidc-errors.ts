import 'server-only';
import {
  AuthorizationResponseError,
  ClientError,
  ResponseBodyError,
  WWWAuthenticateChallengeError,
} from 'openid-client';
import { causeChain } from '@/lib/base/cause-chain';
import { clock } from '@/lib/config/clock';
import { oneLine } from '@/lib/services/core/access/one-line';
import { ProviderLoginError } from './provider-login-error';

const reasonLengthMax = 500;

/** Whether the provider rejects the console's client credentials, rather than the user. */
export function isClientRefused(error: unknown): boolean {
  if (error instanceof WWWAuthenticateChallengeError) return error.status === 401;
  return (
    error instanceof ResponseBodyError && ['invalid_client', 'unauthorized_client'].includes(error.error)
  );
}

/** Uses only the messages of the errors, because their other fields may contain a token. */
function detailOf(error: unknown): string {
  if (isClientRefused(error))
    return 'the provider refuses the client: clientId or its secret is wrong, or it needs a different authentication method';
  const texts = causeChain(error).map((link) => {
    const { expected, body } = (link.cause ?? {}) as { expected?: unknown; body?: { issuer?: unknown } };
    const compared =
      body?.issuer === undefined ? '' : ` (expected ${String(expected)}, it says ${String(body.issuer)})`;
    const detail = link instanceof ResponseBodyError ? ` ${link.error}: ${link.error_description ?? ''}` : '';
    const { code } = link as { code?: unknown };
    return `${link.message || String(code)}${detail}${compared}`;
  });
  return oneLine([...new Set(texts)].join(': ')).slice(0, 2_000);
}

function isUnavailable(error: unknown): boolean {
  if (error instanceof ClientError && ['OAUTH_TIMEOUT', 'OAUTH_ABORT'].includes(error.code ?? ''))
    return true;
  // fetch reports a network failure as a TypeError. TypeErrors for invalid arguments have a code.
  if (error instanceof TypeError) return !('code' in error);
  const status = causeChain(error).map(({ cause }) => (cause as { status?: unknown } | undefined)?.status);
  return status.some((code) => typeof code === 'number' && code >= 500);
}

/** If the token was rejected for its time, returns when it was issued, in seconds since 1970. */
function issuedAt(error: unknown): number | null {
  for (const { cause } of causeChain(error)) {
    const { claims, now } = (cause ?? {}) as { claims?: { iat?: unknown }; now?: unknown };
    if (typeof now === 'number' && typeof claims?.iat === 'number') return claims.iat;
  }
  return null;
}

export function clockSkewError(provider: string, issuedSeconds: number): ProviderLoginError {
  const issued = issuedSeconds * 1_000;
  const now = clock.now();
  const [theirs, ours] = [issued, now].map((time) => `${new Date(time).toISOString().slice(0, 19)}Z`) as [
    string,
    string,
  ];
  const minutes = String(Math.round(Math.abs(issued - now) / 60_000));
  return new ProviderLoginError(
    'clock',
    { provider, theirs, ours, minutes },
    `the provider's clock shows ${theirs}, the console's ${ours}`,
  );
}

export function toProviderLoginError(error: unknown, provider: string): ProviderLoginError {
  if (error instanceof ProviderLoginError) return error;
  if (error instanceof AuthorizationResponseError) {
    const reason = oneLine(error.error_description ?? error.error).slice(0, reasonLengthMax);
    return new ProviderLoginError('refused', { provider, reason }, `${error.error}: ${reason}`);
  }
  const seconds = issuedAt(error);
  if (seconds !== null) return clockSkewError(provider, seconds);
  const kind = isUnavailable(error) ? 'unavailable' : 'misconfigured';
  return new ProviderLoginError(kind, { provider }, detailOf(error), { cause: error });
}
