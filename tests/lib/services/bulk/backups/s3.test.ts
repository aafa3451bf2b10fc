import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inspect } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { BackupDestination } from '@/lib/config/backup-destinations';
import { listObjects } from '@/lib/connect/s3/objects';
import { uploadObject } from '@/lib/connect/s3/upload-object';
import { destinationWith, keylessDestination } from '../../../../support/backup-destination';
import { freePort } from '../../../../support/ports';

/** The configuration of destinations, and responses that SeaweedFS cannot produce. */
const requests: { method: string; headers: IncomingHttpHeaders }[] = [];
let respond: (response: ServerResponse, url: string) => void;
const server = createServer((request, response) => {
  requests.push({ method: request.method!, headers: request.headers });
  request.resume().on('end', () => respond(response, request.url!));
});
let endpoint: string;
beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => void server.close().closeAllConnections());

test('a destination uses path-style or virtual-hosted URLs, and never prints its keys', () => {
  const entry = { endpoint: 'https://s3.invalid:9000/', prefix: '/a/b' };
  expect(destinationWith(entry)).toMatchObject({ url: 'https://s3.invalid:9000/backups', prefix: 'a/b/' });
  expect(destinationWith({ ...entry, pathStyle: false }).url).toBe('https://backups.s3.invalid:9000');
  expect(inspect(destinationWith(entry))).not.toMatch(/KEYID|secret-key/);
});

test('reports errors in a destination’s settings without showing its secret key', () => {
  const schedule = (more: object) => ({
    clusters: [{ id: 'a', connect: '127.0.0.1:1', backups: [{ when: 'manually', ...more }] }],
  });
  const cases: [Record<string, unknown>, object, string][] = [
    [{ endpoint: undefined }, {}, 'endpoint'],
    [{ endpoint: `${endpoint}/bucket` }, {}, 'without a bucket'],
    [{ prefix: 'a/../b' }, {}, 'prefix'],
    [{ pathStyle: false }, {}, 'IP address'],
    [{ secretAccessKey: 'secret-key' }, {}, 'secretAccessKey'],
    [{ sessionToken: { secretEnv: 'UNSET' } }, {}, 'the variable UNSET is not set'],
    [{}, schedule({ destination: 'other' }), '"other" is not in backupDestinations'],
    [{}, schedule({ destination: 'offsite', folder: 'x' }), 'not both'],
  ];
  for (const [entry, more, message] of cases) {
    const resolve = () => destinationWith({ endpoint, ...entry }, undefined, more);
    expect(resolve).toThrow(message);
    expect(resolve).not.toThrow('secret-key');
  }
});

test('failures are explained without quoting the server', async () => {
  const error = (code: string) => `<Error><Code>${code}</Code><Message>KEYID session-token</Message></Error>`;
  const cases: [number, Record<string, string>, string, string][] = [
    [403, {}, error('RequestTimeTooSkewed'), 'clocks'],
    [403, { date: new Date(0).toUTCString() }, error('AccessDenied'), 'clocks'],
    [400, {}, error('ExpiredToken'), 'renew sessionToken'],
    [301, { 'x-amz-bucket-region': 'eu-west-1' }, error('PermanentRedirect'), 'region eu-west-1'],
    [307, { location: `${endpoint}/elsewhere` }, '', 'redirects'],
    [200, {}, '<html>Log in</html>', 'does not respond like S3'],
  ];
  respond = (response, url) => {
    const [status, headers, body] = cases[Number(/prefix=(\d+)/.exec(url)?.[1])] ?? [];
    if (status !== undefined) response.writeHead(status, headers).end(body);
  };
  const expectFailure = async (destination: BackupDestination, folder: string, reason: string) => {
    const failure = await listObjects({ destination: () => destination }, folder).catch(inspect);
    expect(failure).toContain(reason);
    expect(failure).not.toMatch(/KEYID|session-token/);
  };
  const destination = destinationWith({ endpoint });
  const closed = destinationWith({ endpoint: `http://127.0.0.1:${await freePort()}` });
  await Promise.all([
    ...cases.map(([, , , reason], index) => expectFailure(destination, `${index}/`, reason)),
    expectFailure({ ...destination, timeoutMs: 50 }, 'silent/', 'did not respond within 0.05 s'),
    expectFailure(closed, 'c/', 'is unreachable (ECONNREFUSED)'),
  ]);
});

test('an upload signs its token and encryption headers, retries, and is deleted if verification fails', async () => {
  const destination = destinationWith({
    endpoint,
    sessionToken: { secretEnv: 'TOKEN' },
    encryption: 'aws:kms',
    kmsKeyId: 'alias/zk',
  });
  requests.length = 0;
  respond = (response) => response.writeHead(requests.length === 1 ? 503 : 200).end('other bytes');
  const work = {
    destination: () => destination,
    signal: new AbortController().signal,
    onSent: () => undefined,
  };
  await expect(uploadObject(import.meta.filename, 'c/file', work)).rejects.toThrow(
    'differs from the original',
  );
  expect(requests.map(({ method }) => method)).toEqual(['PUT', 'PUT', 'GET', 'PUT', 'GET', 'DELETE']);
  for (const { headers } of requests) expect(headers['x-amz-security-token']).toBe('session-token');
  expect(requests[0]!.headers.authorization).toMatch(
    /SignedHeaders=content-md5;.*x-amz-security-token;x-amz-server-side-encryption;x-amz-server-side-encryption-aws-kms-key-id,/,
  );
});

const podVariables = { AWS_ROLE_ARN: 'arn:aws:iam::1:role/pod', AWS_WEB_IDENTITY_TOKEN_FILE: '/token' };

test('a destination without keys takes its web identity from the file, or else from the variables of EKS', () => {
  const env = {
    ...podVariables,
    AWS_REGION: 'eu-west-1',
    AWS_ROLE_SESSION_NAME: 'pod',
    AWS_ENDPOINT_URL_STS: endpoint,
  };
  expect(keylessDestination({ endpoint }, env)).toMatchObject({
    region: 'eu-west-1',
    credentials: {
      roleArn: env.AWS_ROLE_ARN,
      tokenFile: '/token',
      sessionName: 'pod',
      sts: { url: endpoint },
    },
  });
  const own = { roleArn: 'arn:minio:iam:::role/own', tokenFile: '/own', sessionName: 'own' };
  const webIdentity = { ...own, stsEndpoint: `${endpoint}/sts` };
  expect(keylessDestination({ endpoint, region: 'home', webIdentity }, env)).toMatchObject({
    region: 'home',
    credentials: { ...own, sts: { url: `${endpoint}/sts` } },
  });
  const keys = { accessKeyId: { secretFile: 'id' }, secretAccessKey: { secretFile: 'key' } };
  expect(keylessDestination({ endpoint, ...keys }, env, 'text')).toMatchObject({
    region: 'us-east-1',
    credentials: { kind: 'keys' },
  });
});

test.each([
  ['s3.eu-central-1.amazonaws.com', 'eu-central-1'],
  ['S3-us-west-2.amazonaws.com:443', 'us-west-2'],
  ['s3.dualstack.ap-southeast-2.amazonaws.com', 'ap-southeast-2'],
  ['s3-fips.dualstack.us-gov-west-1.amazonaws.com', 'us-gov-west-1'],
  ['s3-fips-us-gov-west-1.amazonaws.com', 'us-gov-west-1'],
  ['s3.cn-north-1.amazonaws.com.cn', 'cn-north-1'],
  ['bucket.vpce-1a2b-3c4d.s3.eu-north-1.vpce.amazonaws.com', 'eu-north-1'],
  ['s3.amazonaws.com', null],
  ['s3-accelerate.amazonaws.com', null],
  ['minio-1.eu-north-1.elb.amazonaws.com', null],
  ['s3.eu-north-1.amazonaws.com.example.org', null],
])('the settings take the region of %s as %s, unless they name one', (host, region) => {
  const env = { ...podVariables, AWS_REGION: 'eu-west-1', AWS_ENDPOINT_URL_STS: endpoint };
  const keys = { accessKeyId: { secretFile: 'id' }, secretAccessKey: { secretFile: 'key' } };
  const regions = [{}, keys, { region: 'own' }].map(
    (more) => keylessDestination({ endpoint: `https://${host}`, ...more }, env, 'text').region,
  );
  expect(regions).toEqual([region ?? 'eu-west-1', region ?? 'us-east-1', 'own']);
});

test('an incomplete web identity is an error in the settings, and has no fallback', () => {
  const env = { ...podVariables, AWS_ENDPOINT_URL_STS: endpoint };
  const cases: [object, Record<string, string>, string][] = [
    [{}, { ...env, AWS_ROLE_ARN: '' }, 'roleArn: is required without accessKeyId and secretAccessKey'],
    [{}, { ...env, AWS_WEB_IDENTITY_TOKEN_FILE: '' }, 'unless AWS_WEB_IDENTITY_TOKEN_FILE is set'],
    [{}, podVariables, 'unless AWS_ENDPOINT_URL_STS is set'],
    [{}, { ...env, AWS_ROLE_ARN: 'the-token' }, 'AWS_ROLE_ARN: must be an ARN'],
    [{}, { ...env, AWS_REGION: 'x.invalid/' }, 'AWS_REGION: must be a region'],
    [{}, { ...env, AWS_ENDPOINT_URL_STS: `${endpoint}/?the-token` }, 'without a query'],
    [{ accessKeyId: { secretEnv: 'ID' } }, env, 'secretAccessKey: is required'],
    [{ sessionToken: { secretEnv: 'ID' }, webIdentity: {} }, env, 'cannot be combined'],
  ];
  for (const [entry, variables, message] of cases) {
    const resolve = () => keylessDestination({ endpoint, ...entry }, variables);
    expect(resolve).toThrow(message);
    expect(resolve).not.toThrow('the-token');
  }
});
