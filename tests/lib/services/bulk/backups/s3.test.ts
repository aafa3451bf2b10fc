import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inspect } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { listObjects, uploadObject } from '@/lib/services/bulk/backups/s3/objects';
import { destinationWith } from '../../../../support/backup-destination';
import { freePort } from '../../../../support/ports';

/** The configuration of destinations, and responses that SeaweedFS cannot produce. */
const requests: { method: string; headers: IncomingHttpHeaders }[] = [];
let respond: (response: ServerResponse) => void;
const server = createServer((request, response) => {
  requests.push({ method: request.method!, headers: request.headers });
  request.resume().on('end', () => respond(response));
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
  for (const [status, headers, body, reason] of cases) {
    respond = (response) => response.writeHead(status, headers).end(body);
    const failure = await listObjects(destinationWith({ endpoint }), 'c/').catch((cause: unknown) =>
      inspect(cause),
    );
    expect(failure).toContain(reason);
    expect(failure).not.toMatch(/KEYID|session-token/);
  }
  respond = () => undefined;
  const slow = { ...destinationWith({ endpoint }), timeoutMs: 50 };
  await expect(listObjects(slow, 'c/')).rejects.toThrow(/did not respond within|CONNECT_TIMEOUT/);
  const closed = destinationWith({ endpoint: `http://127.0.0.1:${await freePort()}` });
  await expect(listObjects(closed, 'c/')).rejects.toThrow('is unreachable (ECONNREFUSED)');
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
  expect(requests.map(({ method }) => method)).toEqual(['PUT', 'PUT', 'GET', 'DELETE']);
  for (const { headers } of requests) expect(headers['x-amz-security-token']).toBe('session-token');
  expect(requests[0]!.headers.authorization).toMatch(
    /SignedHeaders=content-md5;.*x-amz-security-token;x-amz-server-side-encryption;x-amz-server-side-encryption-aws-kms-key-id,/,
  );
});
