import { randomBytes, randomUUID } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { inspect } from 'node:util';
import pMap from 'p-map';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { backupFileName } from '@/lib/data/backup/folder';
import { partBytes } from '@/lib/connect/s3/http';
import { deleteObject, listObjects, readObject } from '@/lib/connect/s3/objects';
import { uploadObject } from '@/lib/connect/s3/upload-object';
import { keylessDestination } from '../support/backup-destination';
import { startServices, type ServicesHost } from '../support/console-host';
import { roleArns, startTokenIssuer, type TokenIssuer } from '../support/s3-identity';
import { refuse, stalls, startS3Proxy, transientFaults, type Fault, type S3Proxy } from '../support/s3-proxy';
import { startSeaweedFs, type S3Server } from '../support/seaweedfs';
import { removeDir, tempDir } from '../support/temp';
import { installTestClock } from '../support/test-clock.ts';
import { caPem } from '../support/tls-certificates';

/** The S3 store with a web identity, behind a proxy that injects faults. S3 and STS are those of SeaweedFS. */
const contents = { small: randomBytes(50_000), large: randomBytes(partBytes + 50_000) };
type Size = keyof typeof contents;
let dir: string;
let issuer: TokenIssuer;
let s3: S3Server;
let host: ServicesHost;
const proxies: S3Proxy[] = [];

beforeAll(async () => {
  dir = await tempDir('s3-faults');
  for (const [size, content] of Object.entries(contents)) writeFileSync(path.join(dir, size), content);
  issuer = await startTokenIssuer();
  s3 = await startSeaweedFs(issuer.iam);
  host = startServices([]);
});
afterEach(() => {
  for (const proxy of proxies.splice(0)) proxy.stop();
  Reflect.deleteProperty(globalThis, Symbol.for('zoodeck.clock'));
});
afterAll(async () => {
  issuer?.stop();
  await Promise.all([host?.stop(), s3?.stop()]);
  await removeDir(dir);
});

const nameAt = (hour: number, mark = '0000aaaa') =>
  backupFileName({ cluster: 'c', paths: ['/'], mark }, Date.UTC(2020, 0, 1, hour), true);

/** A folder of the bucket with its own proxy, token file and session. */
async function storeWith(faultFor: Parameters<typeof startS3Proxy>[1], entry: object = {}) {
  const proxy = await startS3Proxy(s3.port, faultFor);
  proxies.push(proxy);
  const id = randomUUID();
  const folder = `${id}/`;
  const tokenFile = path.join(dir, id);
  writeFileSync(tokenFile, `${issuer.token()}\n`);
  const env = {
    AWS_ROLE_ARN: roleArns.writer,
    AWS_WEB_IDENTITY_TOKEN_FILE: tokenFile,
    AWS_ENDPOINT_URL_STS: proxy.url,
  };
  const destination = keylessDestination({ endpoint: proxy.url, ...entry }, env, caPem);
  const access = { destination: () => destination };
  const key = folder + nameAt(0);
  return {
    folder,
    key,
    tokenFile,
    access,
    actions: proxy.actions,
    upload: (size: Size, signal = new AbortController().signal) =>
      uploadObject(path.join(dir, size), key, { ...access, signal, onSent: () => undefined }),
    list: () => listObjects(access, folder),
    download: async () => buffer(await readObject(access, key)),
  };
}

const openUploads = async () => JSON.stringify(await s3.bucket.listMultipartUploads());
const countOf = (actions: readonly string[], action: string) =>
  actions.filter((one) => one === action).length;

/** Uploads, lists, downloads and deletes a file. Injects the fault into the first attempt of each chosen request, and returns their actions. */
async function lifeOfFile(
  size: Size,
  name: string,
  isChosen: (index: number, isNewAction: boolean) => boolean,
): Promise<string[]> {
  const seen = new Set<string>();
  const hit: string[] = [];
  let step = 'login';
  const store = await storeWith(
    ({ id, action }) => {
      const request = action === 'sts' ? id : `${step} ${id}`;
      if (step === 'login' && action !== 'sts') return undefined;
      if (seen.has(request) || !isChosen(seen.add(request).size - 1, !hit.includes(action))) return undefined;
      hit.push(action);
      return transientFaults[name];
    },
    name in stalls ? { timeoutSeconds: 2 } : {},
  );
  try {
    // A request shares its attempts with the request to STS before it, so only one of them gets the fault.
    await store.list();
    step = 'upload';
    await store.upload(size);
    expect(await openUploads()).not.toContain(store.folder);
    expect(countOf(store.actions, size === 'large' ? 'create' : 'put')).toBeLessThanOrEqual(3);
    step = 'read';
    // One after the other, so that a request has the same position in every run.
    const listed = await store.list();
    const downloaded = await store.download();
    expect([...listed]).toEqual([[nameAt(0), contents[size].length]]);
    expect(downloaded.equals(contents[size])).toBe(true);
    await deleteObject(store.access, store.key);
    expect(await s3.bucket.objectExists(store.key)).toBe(false);
  } catch (cause) {
    throw new Error(`${name} at ${hit.join()} of the ${size} file, after ${store.actions.join()}`, { cause });
  }
  return hit;
}

const actionsOf = {
  small: ['sts', 'put', 'get', 'list', 'delete'],
  large: ['sts', 'create', 'part', 'complete', 'uploads', 'get', 'list', 'delete'],
};
const runs = Object.keys(transientFaults).flatMap((name) =>
  (['large', 'small'] as const).map((size) => ({ name, size })),
);

test('a file is uploaded, listed, downloaded and deleted although each request fails once', async () => {
  const run = async ({ name, size }: (typeof runs)[number]) =>
    expect(await lifeOfFile(size, name, () => true)).toEqual(expect.arrayContaining(actionsOf[size]));
  await pMap(
    runs.filter(({ name }) => !(name in stalls)),
    run,
    { concurrency: 6 },
  );
});

// Stalls need a short timeout, which healthy requests would exceed beside the other faults' transfers.
test('a file is uploaded, listed, downloaded and deleted although each kind of request stalls once', async () => {
  const run = async ({ name, size }: (typeof runs)[number]) =>
    expect(await lifeOfFile(size, name, (_, isNew) => isNew)).toEqual(
      expect.arrayContaining(actionsOf[size]),
    );
  await pMap(
    runs.filter(({ name }) => name in stalls),
    run,
  );
});

test('any one transient fault at any one request fails nothing', { timeout: 900_000 }, async () => {
  const run = async ({ name, size }: (typeof runs)[number]) => {
    const hit: string[] = [];
    for (let at = 0; hit.length === at; at += 1)
      hit.push(...(await lifeOfFile(size, name, (index) => index === at)));
    expect(hit).toEqual(expect.arrayContaining(actionsOf[size]));
  };
  await pMap(runs, run, { concurrency: 4 });
});

const once = (at: string, fault: Fault) => {
  let isSpent = false;
  return ({ action }: { action: string }) => {
    if (action !== at || isSpent) return undefined;
    isSpent = true;
    return fault;
  };
};

test('a lost reply to the completion repeats no part, and an upload that the server lost starts again', async () => {
  const cases: [string, Fault, number][] = [
    ['complete', transientFaults['a lost reply']!, 1],
    ['complete', refuse(404, 'NoSuchUpload'), 2],
    ['part', refuse(404, 'NoSuchUpload'), 2],
    ['get', refuse(404, 'NoSuchKey'), 2],
  ];
  for (const [action, fault, uploads] of cases) {
    const store = await storeWith(once(action, fault));
    await store.upload('large');
    expect(countOf(store.actions, 'create')).toBe(uploads);
    expect((await store.download()).equals(contents.large)).toBe(true);
    expect(await openUploads()).not.toContain(store.folder);
  }
});

test('a permanent error is not repeated, and its upload is aborted even if the first abort fails', async () => {
  const abort = once('abort', transientFaults['a reset']!);
  const store = await storeWith((call) =>
    call.action === 'part' ? refuse(507, 'StorageFull') : abort(call),
  );
  await expect(store.upload('large')).rejects.toThrow('(HTTP 507, StorageFull)');
  expect(store.actions.slice(0, 5)).toEqual(['sts', 'create', 'part', 'abort', 'abort']);
  expect(await openUploads()).not.toContain(store.folder);
});

test('an upload aborts those that its schedule abandoned, and no others', async () => {
  const store = await storeWith(() => undefined);
  const own = [store.key, store.folder + nameAt(1)];
  const others = [nameAt(1, '0000bbbb'), `old/${nameAt(1)}`, `${nameAt(0)}.bak`].map(
    (name) => store.folder + name,
  );
  for (const key of [...own, ...others]) await s3.bucket.getMultipartUploadId(key);
  await store.upload('large');
  const left = await openUploads();
  expect([...own, ...others].filter((key) => left.includes(`"${key}"`))).toEqual(others);
});

test('a policy that denies the listing of uploads only causes a warning', async () => {
  const store = await storeWith(({ action }) =>
    action === 'uploads' ? refuse(403, 'AccessDenied') : undefined,
  );
  await store.upload('large');
  expect(host.warnings.splice(0)).toContain('uploadsNotAborted');
});

test('a download is whole if the server ignores ranges, and fails if the object is replaced', async () => {
  const plain = await storeWith(({ request }) => void delete request.headers.range);
  await plain.upload('large');
  expect((await plain.download()).equals(contents.large)).toBe(true);
  const stream = await readObject(plain.access, plain.key);
  await s3.bucket.putObject(plain.key, randomBytes(contents.large.length));
  await expect(buffer(stream)).rejects.toThrow('was replaced while it was read');
});

test('a reply that never ends fails in a bounded time', async () => {
  const endless: Fault = async ({ response }) => {
    const timer = setInterval(() => response.write(' '), 5);
    await new Promise((resolve) => response.on('close', resolve));
    clearInterval(timer);
  };
  const store = await storeWith(({ action }) => (action === 'list' ? endless : undefined));
  await store.upload('small');
  const listing = listObjects({ ...store.access, timeoutMaxMs: 50 }, store.folder);
  await expect(listing).rejects.toThrow('did not respond within');
});

test('credentials are refreshed during an upload before they expire, with the current token', async () => {
  const clock = installTestClock();
  const tokens = [] as unknown[];
  const keyIds = new Set<unknown>();
  const rotated = issuer.token();
  const store = await storeWith(async ({ action, request, body }) => {
    if (action === 'sts') tokens.push(new URLSearchParams(String(await body())).get('WebIdentityToken'));
    if (
      action === 'part' &&
      keyIds.add(/Credential=(\w+)/.exec(request.headers.authorization!)![1]).size === 1
    ) {
      writeFileSync(store.tokenFile, rotated);
      await clock.advance(56 * 60_000);
    }
    return undefined;
  });
  await Promise.all([store.list(), store.list()]);
  await store.upload('large');
  expect(store.actions.slice(0, 7)).toEqual(['sts', 'list', 'list', 'create', 'part', 'sts', 'part']);
  expect([tokens.length, tokens[1], keyIds.size]).toEqual([2, rotated, 2]);
});

test('credentials outlast a failing STS until they expire, and rejected ones are replaced', async () => {
  const clock = installTestClock();
  let isDown = false;
  const denial = once('list', refuse(403, 'AccessDenied'));
  const store = await storeWith((call) =>
    call.action === 'sts' && isDown ? refuse(503, 'ServiceUnavailable') : denial(call),
  );
  await store.list();
  expect(store.actions.splice(0)).toEqual(['sts', 'list', 'sts', 'list']);
  isDown = true;
  await clock.advance(56 * 60_000);
  await store.upload('small');
  expect(store.actions).toEqual(['sts', 'put', 'get']);
  await clock.advance(5 * 60_000);
  await expect(store.list()).rejects.toThrow(/STS at 127.* reported an error \(HTTP 503/);
});

test('an upload stops at once while STS does not reply', async () => {
  const stop = new AbortController();
  const store = await storeWith(() => () => Promise.resolve(stop.abort()));
  await expect(store.upload('small', stop.signal)).rejects.toThrow('the upload was stopped');
  expect(store.actions).toEqual(['sts']);
});

test('STS is reached over TLS with a private CA', async () => {
  const stsEndpoint = `https://127.0.0.1:${s3.tlsPort}`;
  const listWith = async (entry: object) => (await storeWith(() => undefined, entry)).list();
  await expect(listWith({ webIdentity: { stsEndpoint } })).rejects.toThrow('the TLS certificate');
  expect(await listWith({ webIdentity: { stsEndpoint, ca: 'ca.pem' } })).toEqual(new Map());
  expect(await listWith({ webIdentity: { stsEndpoint }, ca: 'ca.pem' })).toEqual(new Map());
});

test('errors of a web identity name their cause and no secret, and a redirect is not followed', async () => {
  const file = (name: string, text: string) => {
    writeFileSync(path.join(dir, name), text);
    return { tokenFile: path.join(dir, name) };
  };
  mkdirSync(path.join(dir, 'folder'));
  const elsewhere = await startS3Proxy(s3.port, () => undefined);
  proxies.push(elsewhere);
  const redirect: Fault = ({ response }) =>
    Promise.resolve(response.writeHead(307, { location: elsewhere.url }).end());
  const at = (action: string, fault: Fault) => (call: { action: string }) =>
    call.action === action ? fault : undefined;
  const cases: [object, RegExp, ReturnType<typeof at>?][] = [
    [{ tokenFile: path.join(dir, 'missing') }, /missing cannot be read \(ENOENT\)/],
    [{ tokenFile: path.join(dir, 'folder') }, /is not a regular file/],
    [file('empty', '\n'), /is empty/],
    [file('huge', 'x'.repeat(70_000)), /has 70000 bytes; the limit is 65536/],
    [file('expired', issuer.token({ exp: 1 })), /the (web identity )?token in .*expired /],
    [file('foreign', issuer.token({ aud: 'other' })), /the token in .*foreign/],
    [{ roleArn: 'arn:aws:iam::role/missing' }, /the role arn:aws:iam::role\/missing/],
    [{ roleArn: roleArns.reader }, /the role .*reader may not delete from the bucket backups/],
    [{}, /check its issuer and audience/, at('sts', refuse(400, 'InvalidIdentityToken'))],
    [{}, /rejected the credentials of the role/, at('delete', refuse(400, 'InvalidToken'))],
    [{}, /did not return credentials/, at('sts', redirect)],
    [{}, /redirects elsewhere/, at('delete', redirect)],
  ];
  await pMap(cases, async ([webIdentity, reason, faultFor = () => undefined]) => {
    const { access, key } = await storeWith(faultFor, { webIdentity });
    const failure = await deleteObject(access, key).catch(inspect);
    expect(failure).toMatch(reason);
    // Tokens are JWTs, and temporary key ids start with ASIA.
    expect(failure).not.toMatch(/eyJ|ASIA|Credential=/);
  });
  expect(elsewhere.actions).toEqual([]);
});
