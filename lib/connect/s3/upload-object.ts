import { createHash } from 'node:crypto';
import { open, type FileHandle } from 'node:fs/promises';
import { posix } from 'node:path';
import { isApiError } from '@/lib/api/errors';
import type { BackupDestination } from '@/lib/config/backup-destinations';
import { consoleHost } from '@/lib/config/host';
import { parseBackupName } from '@/lib/data/backup/folder';
import { endsDocument, send, type BucketAccess } from './client';
import { storageError } from './errors';
import { partBytes, type Reply } from './http';
import { deleteObject, rangesOf } from './objects';
import { elementsOf, escapeXml, elementText } from './xml';

/** Uploads a file or a stream, and verifies it by reading it back. Memory holds one part at a time. */

const partsMax = 10_000;
const uploadsMax = 2;
const cleanupMs = 5_000;

export interface UploadWork extends Pick<BucketAccess, 'destination'> {
  readonly signal: AbortSignal;
  readonly onSent: (bytes: number) => void;
  /** Keys in the same folder whose incomplete uploads are aborted too. */
  readonly earlierKeys?: readonly string[];
}

interface Upload extends UploadWork, Omit<BucketAccess, 'signal'> {
  readonly key: string;
}

interface FileUpload extends Upload {
  readonly file: FileHandle;
  readonly size: number;
}

const objectHeadersOf = (
  { encryption, kmsKeyId }: BackupDestination,
  key: string,
): Record<string, string> => ({
  'content-type': /\.(age|json)$/.test(key) ? 'application/octet-stream' : 'application/gzip',
  ...(encryption !== null && { 'x-amz-server-side-encryption': encryption }),
  ...(kmsKeyId !== null && { 'x-amz-server-side-encryption-aws-kms-key-id': kmsKeyId }),
});

/** The server rejects a body that does not match. */
const digestOf = (part: Buffer) => ({ 'content-md5': createHash('md5').update(part).digest('base64') });

/** Writes a small object unless it exists. A server without conditional writes replaces it. */
export async function createObject(access: BucketAccess, key: string, text: string): Promise<void> {
  const body = Buffer.from(text);
  const headers = { ...objectHeadersOf(access.destination(), key), ...digestOf(body) };
  const { code } = await send(access, {
    method: 'PUT',
    key,
    headers: { ...headers, 'if-none-match': '*' },
    body,
    tolerated: ['PreconditionFailed', 'NotImplemented'],
  });
  if (code === 'NotImplemented') await replaceObject(access, key, text);
}

export async function replaceObject(access: BucketAccess, key: string, text: string): Promise<void> {
  const body = Buffer.from(text);
  const headers = { ...objectHeadersOf(access.destination(), key), ...digestOf(body) };
  await send(access, { method: 'PUT', key, headers, body });
}

async function* partsOf({ file, size, destination, signal }: FileUpload): AsyncGenerator<Buffer, void> {
  const buffer = Buffer.alloc(Math.min(size, Math.max(partBytes, Math.ceil(size / partsMax))));
  for (let at = 0; at < size; at += buffer.length) {
    signal.throwIfAborted();
    const part = buffer.subarray(0, size - at);
    const { bytesRead } = await file.read(part, 0, part.length, at);
    if (bytesRead < part.length) throw storageError(destination(), 'the local file could not be read');
    yield part;
  }
}

export async function hashOf(parts: AsyncIterable<Buffer>): Promise<string> {
  const hash = createHash('sha256');
  for await (const part of parts) hash.update(part);
  return hash.digest('hex');
}

/** Returns false if the server did not confirm the upload. Only reading the object shows whether it is there. */
async function sendParts(upload: Upload, bodies: AsyncIterable<Buffer>, uploadId: string): Promise<boolean> {
  const { key } = upload;
  const parts: string[] = [];
  let sent = 0;
  for await (const body of bodies) {
    const partNumber = String(parts.length + 1);
    const { code, headers } = await send(upload, {
      method: 'PUT',
      key,
      query: { partNumber, uploadId },
      headers: digestOf(body),
      body,
      tolerated: ['NoSuchUpload'],
      isComplete: (reply) => reply.headers.get('etag') !== null,
    });
    if (code !== null) return false;
    parts.push(
      `<Part><PartNumber>${partNumber}</PartNumber><ETag>${escapeXml(headers.get('etag')!)}</ETag></Part>`,
    );
    upload.onSent((sent += body.length));
  }
  const { code } = await send(upload, {
    method: 'POST',
    key,
    query: { uploadId },
    headers: { 'content-type': 'application/xml' },
    body: `<CompleteMultipartUpload>${parts.join('')}</CompleteMultipartUpload>`,
    // The repeat of a request whose reply was lost gets the first. A delayed copy of a part can change its ETag.
    tolerated: ['NoSuchUpload', 'InvalidPart'],
    isComplete: endsDocument('CompleteMultipartUploadResult'),
  });
  return code === null;
}

const markOf = (key: string): string | undefined => parseBackupName(posix.basename(key))?.mark;

/**
 * Aborts the open upload, and those of the same schedule whose ids are unknown: after a lost reply, an outage or a
 * killed console. A schedule makes one upload at a time, and only a takeover shares its mark. Never rejects.
 */
async function abortUploads(upload: Upload, openId: string | null): Promise<void> {
  const { key, destination, signal, earlierKeys = [] } = upload;
  const deadline = signal.aborted ? AbortSignal.timeout(cleanupMs) : undefined;
  const access = { destination, signal: deadline, timeoutMaxMs: cleanupMs };
  const abort = (of: string, uploadId: string): Promise<Reply> =>
    send(access, { method: 'DELETE', key: of, query: { uploadId }, tolerated: ['NoSuchUpload'] });
  const folder = posix.dirname(key);
  const isOwn = (other: string): boolean =>
    other === key ||
    earlierKeys.includes(other) ||
    (posix.dirname(other) === folder && markOf(key) !== undefined && markOf(other) === markOf(key));
  try {
    if (openId !== null) await abort(key, openId);
    // MinIO lists only the uploads of an exact key.
    for (const prefix of [key, ...earlierKeys, `${folder}/`]) {
      const isComplete = endsDocument('ListMultipartUploadsResult');
      const { body } = await send(access, {
        method: 'GET',
        key: '',
        query: { uploads: '', prefix },
        isComplete,
      });
      for (const found of elementsOf(body.toString(), 'Upload'))
        if (isOwn(elementText(found, 'Key')))
          await abort(elementText(found, 'Key'), elementText(found, 'UploadId'));
    }
  } catch (error) {
    const fields = { event: 'uploadsNotAborted', reason: isApiError(error) ? error.message : 'timeout' };
    consoleHost().log.warn(fields, 'incomplete multipart uploads may remain in a bucket');
  }
}

async function sendWhole(upload: Upload, body: Buffer): Promise<void> {
  const { key } = upload;
  const headers = { ...objectHeadersOf(upload.destination(), key), ...digestOf(body) };
  await send(upload, { method: 'PUT', key, headers, body });
  upload.onSent(body.length);
}

/** The object appears only when all of it has arrived. */
async function sendMultipart(upload: Upload, bodies: AsyncIterable<Buffer>): Promise<void> {
  const { key } = upload;
  const headers = objectHeadersOf(upload.destination(), key);
  let openId: string | null = null;
  try {
    const idOf = ({ body }: Reply): string => elementText(body.toString(), 'UploadId');
    const isComplete = (reply: Reply): boolean => idOf(reply) !== '';
    openId = idOf(await send(upload, { method: 'POST', key, query: { uploads: '' }, headers, isComplete }));
    if (await sendParts(upload, bodies, openId)) openId = null;
  } finally {
    await abortUploads(upload, openId);
  }
}

async function sendFile(upload: FileUpload): Promise<void> {
  if (upload.size > partBytes) return sendMultipart(upload, partsOf(upload));
  for await (const body of partsOf(upload)) await sendWhole(upload, body);
}

/** Returns null if the bucket has no such object. */
const storedHashOf = (upload: Upload, size: number): Promise<string | null> =>
  hashOf(rangesOf(upload, upload.key, size + 1)).catch((error: unknown) => {
    if (isApiError(error, 'UNKNOWN_BACKUP')) return null;
    throw error;
  });

async function rejectStored({ destination, key }: Upload, stored: string | null): Promise<never> {
  if (stored === null) throw storageError(destination(), 'the server did not keep the uploaded file');
  await deleteObject({ destination }, key).catch(() => undefined);
  throw storageError(destination(), 'the uploaded file differs from the original');
}

/** An object that is missing or differs from the file is uploaded once more. If it still differs, it is deleted. */
export async function uploadObject(path: string, key: string, work: UploadWork): Promise<void> {
  await using file = await open(path);
  try {
    const upload: FileUpload = { ...work, file, key, size: (await file.stat()).size, retriesLonger: true };
    const original = await hashOf(partsOf(upload));
    let stored: string | null = null;
    for (let uploads = 0; uploads < uploadsMax; uploads += 1) {
      await sendFile(upload);
      stored = await storedHashOf(upload, upload.size);
      if (stored === original) return;
    }
    await rejectStored(upload, stored);
  } catch (error) {
    throw work.signal.aborted ? storageError(work.destination(), 'the upload was stopped') : error;
  }
}

/** Yields parts of exactly `partBytes`, and then the rest. Some servers reject parts of different sizes. */
async function* equalPartsOf(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  const part = Buffer.alloc(partBytes);
  let used = 0;
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length;) {
      const copied = chunk.copy(part, used, at);
      at += copied;
      used = (used + copied) % partBytes;
      if (used === 0) yield part;
    }
  }
  if (used > 0) yield part.subarray(0, used);
}

/** Uploads a stream that is not empty, without a local file. It cannot be repeated, so an object that differs is deleted. */
export async function uploadStream(
  chunks: AsyncIterable<Buffer>,
  key: string,
  work: UploadWork,
): Promise<void> {
  const upload: Upload = { ...work, key, retriesLonger: true };
  const parts = equalPartsOf(chunks);
  const hash = createHash('sha256');
  let size = 0;
  try {
    const first = (await parts.next()).value as Buffer;
    async function* hashed(): AsyncGenerator<Buffer> {
      for (let part: Buffer | void = first; part !== undefined; part = (await parts.next()).value) {
        hash.update(part);
        size += part.length;
        yield part;
      }
    }
    if (first.length === partBytes) await sendMultipart(upload, hashed());
    else for await (const body of hashed()) await sendWhole(upload, body);
  } finally {
    await parts.return();
  }
  const stored = await storedHashOf(upload, size);
  if (stored !== hash.digest('hex')) await rejectStored(upload, stored);
}
