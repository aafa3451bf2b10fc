import { Readable } from 'node:stream';
import { endsDocument, send, type BucketAccess } from './client';
import { notLikeS3, storageError } from './errors';
import { partBytes, type ByteRange, type Reply } from './http';
import { elementsOf, elementText } from './xml';

/** Lists, reads and deletes the objects of a bucket. */

const pageSize = 1_000;
const pagesMax = 100;

/** Returns the size of each object directly in `folder`, by name. Names with unusual characters are left out. */
export async function listObjects(access: BucketAccess, folder: string): Promise<Map<string, number>> {
  const sizes = new Map<string, number>();
  // XML cannot carry every character of a key.
  const options = {
    'list-type': '2',
    prefix: folder,
    delimiter: '/',
    'encoding-type': 'url',
    'max-keys': String(pageSize),
  };
  let token = '';
  for (let pages = 0; pages < pagesMax; pages += 1) {
    const query = token === '' ? options : { ...options, 'continuation-token': token };
    // Any other page would look like an empty bucket.
    const isComplete = endsDocument('ListBucketResult');
    const page = (await send(access, { method: 'GET', key: '', query, isComplete })).body.toString();
    for (const object of elementsOf(page, 'Contents')) {
      const key = elementText(object, 'Key').replace(/%(2F|3D)/gi, (escape) => decodeURIComponent(escape));
      const name = key.slice(folder.length);
      if (key.startsWith(folder) && /^[\w.-]+$/.test(name))
        sizes.set(name, Number(elementText(object, 'Size')));
    }
    token = elementText(page, 'NextContinuationToken');
    if (token !== '') continue;
    if (elementText(page, 'IsTruncated') === 'true') throw storageError(access.destination(), notLikeS3);
    return sizes;
  }
  throw storageError(
    access.destination(),
    `${folder} has more than ${pagesMax * pageSize} objects; remove some`,
  );
}

/** Returns whether the object continues after the reply, or null if the reply lacks bytes of the range. */
function continuesAfter(
  { status, headers, body, hasMore }: Reply,
  { from, bytes }: ByteRange,
): boolean | null {
  // A server may ignore the range. A page of a proxy is not the object, because backups are compressed.
  if (status !== 206)
    return body.length === 0 || (from === 0 && body.toString('latin1', 0, 1) === '<') ? null : hasMore;
  const [, start, size] = /^bytes (\d+)-\d+\/(\d+)$/.exec(headers.get('content-range') ?? '') ?? [];
  const isWhole = Number(start) === from && body.length === Math.min(bytes, Number(size) - from);
  return isWhole ? from + bytes < Number(size) : null;
}

/** Reads an object in ranges, so that a broken connection repeats only one of them, and a slow reader holds no connection. */
export async function* rangesOf(
  access: BucketAccess,
  key: string,
  bytes = Infinity,
): AsyncGenerator<Buffer, void> {
  let firstTag: string | null = null;
  for (let from = 0; from < bytes; from += partBytes) {
    const range = { from, bytes: Math.min(partBytes, bytes - from) };
    const isComplete = (reply: Reply): boolean => continuesAfter(reply, range) !== null;
    const reply = await send(from === 0 ? access : { ...access, retriesLonger: true }, {
      method: 'GET',
      key,
      range,
      isComplete,
    });
    const tag = reply.headers.get('etag');
    firstTag ??= tag;
    if (tag !== null && tag !== firstTag)
      throw storageError(access.destination(), `${key} was replaced while it was read`);
    yield reply.body;
    if (!continuesAfter(reply, range)) return;
  }
}

/** Reads an object, or its first `bytes`. Rejects if its start cannot be read. */
export async function readObject(access: BucketAccess, key: string, bytes?: number): Promise<Readable> {
  const reader = new AbortController();
  const ranges = rangesOf({ ...access, signal: reader.signal }, key, bytes);
  const stream = new Readable({
    read() {
      ranges.next().then(
        ({ value }) => this.push(value ?? null),
        (error: unknown) => this.destroy(error as Error),
      );
    },
    destroy(error, done) {
      reader.abort();
      done(error);
    },
  });
  stream.push((await ranges.next()).value);
  return stream;
}

/** Returns the milliseconds since the object was written, by the server's clock. A listing also has objects in cold storage. */
export async function ageOfObject(access: BucketAccess, key: string): Promise<number> {
  const query = { 'list-type': '2', prefix: key, 'max-keys': '1' };
  const isComplete = endsDocument('ListBucketResult');
  const { headers, body } = await send(access, { method: 'GET', key: '', query, isComplete });
  const ageMs =
    Date.parse(headers.get('date') ?? '') - Date.parse(elementText(body.toString(), 'LastModified'));
  if (Number.isNaN(ageMs))
    throw storageError(access.destination(), `the server does not report the age of ${key}`);
  return ageMs;
}

export async function deleteObject(access: BucketAccess, key: string): Promise<void> {
  // Some servers report this for the repeat of a request whose reply was lost.
  await send(access, { method: 'DELETE', key, tolerated: ['NoSuchKey'] });
}
