import { generateKeyPairSync, randomBytes, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

export const roleArns = { writer: 'arn:aws:iam::role/writer', reader: 'arn:aws:iam::role/reader' };

/** Issues tokens like a Kubernetes API server, and publishes its key on loopback for the STS of SeaweedFS. */
export interface TokenIssuer {
  /** The argument of `startSeaweedFs`. */
  readonly iam: object;
  token(claims?: object): string;
  stop(): void;
}

function iamFor(issuer: string): object {
  const allow = (statement: object) => ({
    Version: '2012-10-17',
    Statement: [{ Effect: 'Allow', ...statement }],
  });
  const actions = { writer: ['s3:*'], reader: ['s3:Get*', 's3:List*'] };
  return {
    sts: {
      tokenDuration: '1h',
      maxSessionLength: '12h',
      issuer: 'sts',
      signingKey: randomBytes(32).toString('base64'),
    },
    providers: [
      {
        name: 'pods',
        type: 'oidc',
        enabled: true,
        config: { issuer, clientId: 'sts', jwksUri: `${issuer}/keys` },
      },
    ],
    policy: { defaultEffect: 'Deny', storeType: 'memory' },
    policies: Object.entries(actions).map(([name, Action]) => ({
      name,
      document: allow({ Action, Resource: ['*'] }),
    })),
    roles: Object.entries(roleArns).map(([roleName, roleArn]) => ({
      roleName,
      roleArn,
      attachedPolicies: [roleName],
      trustPolicy: allow({ Principal: { Federated: '*' }, Action: ['sts:AssumeRoleWithWebIdentity'] }),
    })),
  };
}

export async function startTokenIssuer(): Promise<TokenIssuer> {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
  const header = { alg: 'RS256', kid: 'only' };
  const keys = JSON.stringify({ keys: [{ ...publicKey.export({ format: 'jwk' }), ...header, use: 'sig' }] });
  const server = createServer((_, response) => response.end(keys)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const iss = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    iam: iamFor(iss),
    token(claims = {}) {
      const iat = Math.floor(Date.now() / 1_000);
      const payload = {
        iss,
        aud: 'sts',
        sub: 'zoodeck',
        jti: randomUUID(),
        iat,
        exp: iat + 86_400,
        ...claims,
      };
      const text = [header, payload]
        .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
        .join('.');
      return `${text}.${sign('sha256', Buffer.from(text), privateKey).toString('base64url')}`;
    },
    stop: () => server.close().closeAllConnections(),
  };
}
