// Certified OpenID providers whose clock can differ from the console's. tests/support/oidc-provider.ts starts them.
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { generateKeyPairSync } from 'node:crypto';
import type { ProviderSettings } from './oidc-provider.ts';

const realNow = Date.now;
let aheadMs = 0;
Date.now = () => realNow() + aheadMs;

const { default: Provider } = await import('oidc-provider');
const page = (body: string) =>
  `<!doctype html><html lang="en"><title>Provider</title><body>${body}</body></html>`;

/** Creates a provider with new keys. */
function made({ port, accounts, client, inIdToken, jwtAccessTokens, endsSessions }: ProviderSettings) {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const issuer = `http://127.0.0.1:${port}`;

  const claimNames = [...new Set(Object.values(accounts).flatMap((claims) => Object.keys(claims)))];

  const provider: InstanceType<typeof Provider> = new Provider(issuer, {
    clients: [
      {
        response_types: ['code'],
        grant_types: ['authorization_code'],
        id_token_signed_response_alg: 'ES256',
        ...client,
      },
    ],
    jwks: { keys: [{ ...privateKey.export({ format: 'jwk' }), use: 'sig', alg: 'ES256' }] },
    cookies: { keys: ['test'] },
    scopes: ['openid', 'profile', 'email'],
    claims: { openid: ['sub'], profile: claimNames, email: [] },
    conformIdTokenClaims: !inIdToken,
    pkce: { required: () => true },
    findAccount: (_context, accountId) => ({
      accountId,
      claims: () => ({ sub: accountId, ...accounts[accountId] }),
    }),
    extraTokenClaims: () => jwtAccessTokens ?? undefined,
    features: {
      devInteractions: { enabled: false },
      rpInitiatedLogout: {
        enabled: endsSessions,
        logoutSource: (context, form) => {
          context.body = page(
            `${form}<button type="submit" form="op.logoutForm" name="logout" value="yes">End the session</button>`,
          );
        },
        postLogoutSuccessSource: (context) => {
          context.body = page('<h1>The session has ended</h1>');
        },
      },
      resourceIndicators: {
        enabled: jwtAccessTokens !== null,
        defaultResource: () => 'urn:example:console',
        getResourceServerInfo: () => ({
          scope: 'openid',
          accessTokenFormat: 'jwt',
          jwt: { sign: { alg: 'ES256' } },
        }),
        useGrantedResource: () => true,
      },
    },
    // The package's own pages load fonts from the internet.
    renderError(context, out) {
      context.body = page(`<h1>${out.error}</h1>`);
    },
    interactions: { url: (_context, interaction) => `/interaction/${interaction.uid}` },
    // Skips the consent page: users have already granted the console access.
    async loadExistingGrant({ oidc }) {
      const grant = new provider.Grant({ clientId: oidc.client.clientId, accountId: oidc.session.accountId });
      grant.addOIDCScope('openid profile email');
      grant.addResourceScope('urn:example:console', 'openid');
      await grant.save();
      return grant;
    },
  });
  provider.on('server_error', (_context, error) => process.stderr.write(`${error.stack}\n`));

  return provider;
}

function start(settings: ProviderSettings) {
  const issuer = `http://127.0.0.1:${settings.port}`;
  let provider = made(settings);
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url!, issuer);
    if (pathname === '/test') {
      aheadMs = Number(searchParams.get('ahead') ?? aheadMs);
      if (searchParams.has('rotate')) provider = made(settings);
      if (searchParams.has('claims'))
        Object.assign(settings.accounts, {
          [searchParams.get('account')!]: JSON.parse(searchParams.get('claims')!) as unknown,
        });
      response.end();
    } else if (pathname.startsWith('/interaction/')) {
      interact(provider, settings.accounts, searchParams.get('as'), request, response);
    } else void provider.callback()(request, response);
  });
  server.listen(settings.port, '127.0.0.1');
}

function interact(
  provider: InstanceType<typeof Provider>,
  accounts: ProviderSettings['accounts'],
  accountId: string | null,
  request: IncomingMessage,
  response: ServerResponse,
) {
  if (accountId === null) {
    const links = Object.keys(accounts).map((name) => `<p><a href="?as=${name}">Log in as ${name}</a></p>`);
    response.setHeader('content-type', 'text/html');
    response.end(page(links.join('')));
    return;
  }
  provider.interactionFinished(request, response, { login: { accountId } }).catch((error: Error) => {
    response.statusCode = 400;
    response.end(error.message);
  });
}

for (const settings of JSON.parse(process.argv[2]!) as ProviderSettings[]) start(settings);
