import 'server-only';
import { Readable } from 'node:stream';
import { ApiError } from '@/lib/api/errors';
import { JsonSize } from '@/lib/api/json-size';
import { singleton } from '@/lib/config/singleton';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/** Reads request bodies, with limits per request and in total (docs/reference/limits.md). */

/** Fits ZooKeeper's largest practical value in base64, plus the rest of the request. */
export const requestBytesMax = 16 * 1_048_576;
/** Bodies up to this size are always read, so that large ones cannot block ordinary requests. */
const smallBytesMax = 262_144;
const largeMiBMax = 96;

/** The size of each large body whose request is still pending. */
const reserved = singleton('largeBodies', () => new Map<Request, number>());

export function releaseBody(request: Request): void {
  reserved().delete(request);
}

/** Reserves memory for this body. Returns an error if the total limit is exceeded. */
function reserve(request: Request, bytes: number): ApiError | null {
  if (bytes <= smallBytesMax) return null;
  reserved().set(request, bytes);
  if ([...reserved().values()].reduce((sum, one) => sum + one) <= largeMiBMax * 1_048_576) return null;
  const message = `The console is handling ${largeMiBMax} MiB of large requests, which is its limit. Try again in a moment.`;
  return new ApiError('TOO_MANY', message);
}

/** A form cannot send these types, so other sites need a CORS preflight, which this server never answers. */
function requireType(request: Request, wanted: 'application/json' | 'application/octet-stream'): void {
  const type = request.headers.get('content-type') ?? '';
  if (type.toLowerCase().split(';')[0]!.trim() === wanted) return;
  throw new ApiError('BAD_REQUEST', `The body must be ${wanted}, not ${type === '' ? 'untyped' : type}.`);
}

/** Returns the body as a stream, without a size limit. */
export function requireBytes(request: Request): AsyncIterable<Uint8Array> {
  requireType(request, 'application/octet-stream');
  return (request.body ?? Readable.from([])) as unknown as AsyncIterable<Uint8Array>;
}

export async function readBody(request: Request): Promise<unknown> {
  requireType(request, 'application/json');
  const declared = Number(request.headers.get('content-length') ?? 0);
  const tooLarge = new ApiError('TOO_LARGE', `The body is above ${requestBytesMax} bytes.`);
  if (declared > requestBytesMax) throw tooLarge;
  const chunks: Uint8Array[] = [];
  const size = new JsonSize();
  const slice = new TimeSlice();
  let bytes = 0;
  let refusal: ApiError | null = null;
  const reader = request.body?.getReader();
  for (let part = await reader?.read(); part !== undefined && !part.done; part = await reader?.read()) {
    bytes += part.value.byteLength;
    if (bytes > requestBytesMax) throw tooLarge;
    size.add(part.value);
    refusal ??= size.refusal ?? reserve(request, bytes);
    if (refusal === null) chunks.push(part.value);
    else {
      // Keep reading, because many clients lose a response that arrives while they are still sending.
      chunks.length = 0;
      releaseBody(request);
    }
    await slice.yieldIfDue();
  }
  if (refusal !== null) throw refusal;
  try {
    const body = JSON.parse(Buffer.concat(chunks).toString('utf8')) as unknown;
    await slice.yieldIfDue();
    return body;
  } catch (cause) {
    throw new ApiError('BAD_REQUEST', 'The body is not JSON.', {}, { cause });
  }
}
