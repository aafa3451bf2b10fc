// An OpenID Connect provider that logs everybody in: `node provider.mjs PORT CLAIMS.json SECRET`.
// It reads the claims of the ID token for each login, and passes on values that a strict provider would not send.
import { generateKeyPairSync, sign } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [port, claimsFile, secret] = process.argv.slice(2);
const issuer = `http://127.0.0.1:${port}/id`;
const alg = 'RS256';
const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const metadata = {
  issuer,
  authorization_endpoint: `${issuer}/authorize`,
  token_endpoint: `${issuer}/token`,
  userinfo_endpoint: `${issuer}/userinfo`,
  jwks_uri: `${issuer}/keys`,
  response_types_supported: ['code'],
  subject_types_supported: ['public'],
  id_token_signing_alg_values_supported: [alg],
  token_endpoint_auth_methods_supported: ['client_secret_post', 'client_secret_basic'],
};

const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
function token(claims) {
  const text = `${encode({ alg, typ: 'JWT', kid: alg })}.${encode(claims)}`;
  return `${text}.${sign('sha256', Buffer.from(text), privateKey).toString('base64url')}`;
}

let nonce;
function respond(request, body, response) {
  const { pathname, searchParams } = new URL(request.url, issuer);
  const answer = (value, status = 200) =>
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value));
  if (pathname.endsWith('/openid-configuration')) return answer(metadata);
  if (pathname.endsWith('/keys'))
    return answer({ keys: [{ ...publicKey.export({ format: 'jwk' }), kid: alg, use: 'sig' }] });
  if (pathname.endsWith('/userinfo')) return answer({ sub: 'u-1' });
  if (pathname.endsWith('/authorize')) {
    nonce = searchParams.get('nonce');
    const back = new URLSearchParams({ code: 'c', state: searchParams.get('state'), session_state: 's' });
    return response
      .writeHead(302, { location: `${searchParams.get('redirect_uri')}?${back.toString()}` })
      .end();
  }
  const [, inHeader] = Buffer.from(request.headers.authorization?.slice(6) ?? '', 'base64')
    .toString()
    .split(':');
  const sent =
    inHeader === undefined ? new URLSearchParams(body).get('client_secret') : decodeURIComponent(inHeader);
  if (sent !== secret) return answer({ error: 'invalid_client' }, 401);
  const now = Math.floor(Date.now() / 1000);
  const common = { iss: issuer, sub: 'u-1', aud: 'zoo-deck.apps', iat: now, exp: now + 300, nonce };
  const claims = JSON.parse(readFileSync(claimsFile, 'utf8'));
  return answer({
    token_type: 'Bearer',
    expires_in: 300,
    access_token: 'opaque',
    id_token: token({ ...common, ...claims }),
  });
}

createServer((request, response) => {
  let body = '';
  request.on('data', (chunk) => (body += chunk));
  request.on('end', () => respond(request, body, response));
}).listen(Number(port), '127.0.0.1');
