import 'server-only';
import type { Configuration, authorizationCodeGrant } from 'openid-client';
import { fetchUserInfo } from 'openid-client';
import { claimNames, isLinked, namesAt, textAt, type ProviderClaims } from '@/lib/access/claims';
import type { OidcLogin } from '@/lib/config/access-settings';
import { consoleHost } from '@/lib/config/host';
import { oneLine } from '@/lib/services/core/access/one-line';
import type { AuthenticatedUser } from './begin';
import { ProviderLoginError } from './provider-login-error';

type Tokens = Awaited<ReturnType<typeof authorizationCodeGrant>>;

/** Where the groups were found. The page that explains permissions shows it. */
type GroupsFrom = 'idToken' | 'userinfo' | 'accessToken';
type Source = readonly [GroupsFrom, ProviderClaims];

/** Not every provider has this endpoint, and a login works without it if the ID token has all needed claims. */
async function userinfo(
  provider: Configuration,
  tokens: Tokens,
  subject: string,
): Promise<ProviderClaims | null> {
  if (provider.serverMetadata().userinfo_endpoint === undefined) return null;
  try {
    return await fetchUserInfo(provider, tokens.access_token, subject);
  } catch (error) {
    consoleHost().log.warn({ event: 'userinfoFailed', err: error }, 'the userinfo request failed');
    return null;
  }
}

/**
 * By default, Keycloak puts roles only in the access token. It came directly from the provider with the ID token, so
 * its signature is not checked. Returns null if it is not a JWT.
 */
function claimsInAccessToken(token: string): ProviderClaims | null {
  const [, payload, signature] = token.split('.');
  if (payload === undefined || signature === undefined) return null;
  try {
    const claims = JSON.parse(Buffer.from(payload, 'base64url').toString('utf8')) as unknown;
    return typeof claims === 'object' && claims !== null ? (claims as ProviderClaims) : null;
  } catch {
    return null;
  }
}

/** Cognito sends it as text. */
const isUnverified = (claims: ProviderClaims): boolean =>
  String(claims['email_verified']).toLowerCase() === 'false';

function nameOf(login: OidcLogin, sources: readonly Source[], provider: string): string {
  const [, claims] = sources.find(([, found]) => textAt(found, login.userClaim) !== null) ?? [];
  const name = claims === undefined ? null : textAt(claims, login.userClaim);
  if (claims === undefined || name === null)
    throw new ProviderLoginError(
      'noName',
      { provider, claim: login.userClaim },
      `it sent ${listed(sources)}`,
    );
  // A user who can put an unverified address in their profile could impersonate anybody.
  if (login.userClaim === 'email' && sources.some(([, found]) => isUnverified(found)))
    throw new ProviderLoginError('emailUnverified', { provider }, name);
  return oneLine(name);
}

const listed = (sources: readonly Source[]): string =>
  [...new Set(sources.flatMap(([, claims]) => claimNames(claims)))].sort().join(', ');

function groupsOf(login: OidcLogin, sources: readonly Source[]) {
  for (const [from, claims] of sources) {
    const groups = namesAt(claims, login.groupsClaim);
    if (groups !== null) return { groups, from };
  }
  const from = sources.some(([, claims]) => isLinked(claims, login.groupsClaim)) ? 'link' : 'nowhere';
  return { groups: [], from };
}

export async function identityOf(
  login: OidcLogin,
  provider: Configuration,
  tokens: Tokens,
  claims: ProviderClaims & { readonly sub: string },
): Promise<AuthenticatedUser> {
  const { host } = new URL(login.issuer);
  const sources: Source[] = [['idToken', claims]];
  const mayBeUnverified = login.userClaim === 'email' && claims['email_verified'] === undefined;
  if (
    mayBeUnverified ||
    textAt(claims, login.userClaim) === null ||
    namesAt(claims, login.groupsClaim) === null
  ) {
    const more = await userinfo(provider, tokens, claims.sub);
    if (more !== null) sources.push(['userinfo', more]);
  }
  const name = nameOf(login, sources, host);
  const inToken = claimsInAccessToken(tokens.access_token);
  const { groups, from } = groupsOf(
    login,
    inToken === null ? sources : [...sources, ['accessToken', inToken]],
  );
  const names = listed(sources);
  if (from === 'link' || from === 'nowhere')
    consoleHost().log.warn(
      { event: 'groupsMissing', name, groupsClaim: login.groupsClaim, claims: names },
      from === 'link'
        ? 'the provider sends a link in place of groups, as Entra ID does above 200 of them (docs/deploy/login-providers.md)'
        : 'the provider sends no groups in the claim that login.oidc.groupsClaim names',
    );
  return {
    name,
    groups,
    way: 'oidc',
    facts: {
      provider: login.issuer,
      subject: claims.sub,
      userClaim: login.userClaim,
      groupsClaim: login.groupsClaim,
      groupsFrom: from,
      claims: names,
    },
    idToken: tokens.id_token,
  };
}
