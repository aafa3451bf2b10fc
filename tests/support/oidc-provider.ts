import path from 'node:path';
import { startChild } from './child';
import { root } from './member';
import { freePort } from './ports';
import { until } from './wait';

/** A certified OpenID provider (the npm package oidc-provider) on loopback. Its login page has one link for each account. */

export interface OidcProviderOptions {
  /** The redirect URI of its only client. */
  readonly redirectUri: string;
  readonly loggedOutUri?: string;
  /** Null for a client without a secret. */
  readonly secret?: string | null;
  readonly secretIn?: 'client_secret_basic' | 'client_secret_post';
  /** Name -> claims. */
  readonly accounts: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** False for a provider that returns the claims only from userinfo. */
  readonly inIdToken?: boolean;
  /** If set, access tokens are JWTs with these claims, and are not valid for userinfo. */
  readonly inAccessToken?: Readonly<Record<string, unknown>>;
  readonly endsSessions?: boolean;
}

export interface OidcProvider {
  readonly issuer: string;
  readonly port: number;
  /** Sets its clock ahead of this machine's. */
  setAhead(ms: number): Promise<void>;
  rotateKeys(): Promise<void>;
  setClaims(account: string, claims: Readonly<Record<string, unknown>>): Promise<void>;
  stop(): Promise<void>;
}

export const oidcClientId = 'zoodeck';
export const oidcSecret = 'a secret: with % and +';

async function settingsOf(options: OidcProviderOptions) {
  const secret = options.secret === undefined ? oidcSecret : options.secret;
  const client = {
    client_id: oidcClientId,
    redirect_uris: [options.redirectUri],
    post_logout_redirect_uris: options.loggedOutUri === undefined ? [] : [options.loggedOutUri],
    token_endpoint_auth_method: secret === null ? 'none' : (options.secretIn ?? 'client_secret_basic'),
  };
  return {
    port: await freePort(),
    accounts: options.accounts,
    client: secret === null ? client : { ...client, client_secret: secret },
    inIdToken: options.inIdToken ?? true,
    jwtAccessTokens: options.inAccessToken ?? null,
    endsSessions: options.endsSessions ?? true,
  };
}

export type ProviderSettings = Awaited<ReturnType<typeof settingsOf>>;

/**
 * Starts all providers in one process, because loading the package is the slowest part. They share a clock and stop
 * together.
 */
export async function startOidcProviders(all: readonly OidcProviderOptions[]): Promise<OidcProvider[]> {
  const settings = await Promise.all(all.map(settingsOf));
  const main = path.join(root, 'tests/support/oidc-provider-main.ts');
  const child = startChild(process.execPath, [main, JSON.stringify(settings)]);
  const issuers = settings.map(({ port }) => `http://127.0.0.1:${port}`);
  await until('the providers answer', async () => {
    if (!child.running()) return true;
    const answers = await Promise.all(
      issuers.map((issuer) => fetch(`${issuer}/.well-known/openid-configuration`)),
    );
    return answers.every(({ ok }) => ok) ? true : undefined;
  });
  if (!child.running()) throw new Error(`the providers ended:\n${child.output()}`);
  return issuers.map((issuer, index) => ({
    port: settings[index]!.port,
    issuer,
    setAhead: async (ms) => void (await fetch(`${issuer}/test?ahead=${ms}`)),
    setClaims: async (account, claims) =>
      void (await fetch(
        `${issuer}/test?${new URLSearchParams({ account, claims: JSON.stringify(claims) })}`,
      )),
    rotateKeys: async () => void (await fetch(`${issuer}/test?rotate`)),
    stop: async () => void (await child.stop()),
  }));
}
