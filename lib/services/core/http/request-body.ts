import 'server-only';
import { Readable } from 'node:stream';
import { ApiError } from '@/lib/api/errors';
import { JsonSize } from '@/lib/api/json-size';
import { processSingleton } from '@/lib/config/host';
import { Turn } from '../meter/turn';

/** Reads the bodies of requests, within limits on each and on all together (docs/limits.md). */

/** Largest request body read: a value at ZooKeeper's largest useful size in base64, and room for the rest. */
export const requestBytesMax = 16 * 1_048_576;
/** Bodies up to this size are always read, so that large ones cannot keep ordinary requests out. */
const smallBytesMax = 262_144;
const largeMiBMax = 96;

/** The bytes of each large body whose request is not answered yet. */
const held = () => processSingleton('largeBodies', () => new Map<Request, number>());

export function releaseBody(request: Request): void {
  held().delete(request);
}

/** Returns the refusal if there is no room for so many bytes of this body. */
function hold(request: Request, bytes: number): ApiError | null {
  if (bytes <= smallBytesMax) return null;
  held().set(request, bytes);
  if ([...held().values()].reduce((sum, one) => sum + one) <= largeMiBMax * 1_048_576) return null;
  const message = `The console is handling ${largeMiBMax} MiB of large requests, which is its limit. Try again in a moment.`;
  return new ApiError('TOO_MANY', message);
}

/** No type that a form can send: other sites then need the preflight that this server never answers. */
function requireType(request: Request, wanted: 'application/json' | 'application/octet-stream'): void {
  const type = request.headers.get('content-type') ?? '';
  if (type.toLowerCase().split(';')[0]!.trim() === wanted) return;
  throw new ApiError('BAD_REQUEST', `The body must be ${wanted}, not ${type === '' ? 'untyped' : type}.`);
}

/** The body of a request as it arrives, of any size. */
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
  const turn = new Turn();
  let bytes = 0;
  let refusal: ApiError | null = null;
  const reader = request.body?.getReader();
  for (let part = await reader?.read(); part !== undefined && !part.done; part = await reader?.read()) {
    bytes += part.value.byteLength;
    if (bytes > requestBytesMax) throw tooLarge;
    size.add(part.value);
    refusal ??= size.refusal ?? hold(request, bytes);
    if (refusal === null) chunks.push(part.value);
    else {
      // The rest is still read, because many clients lose a reply that comes while they send.
      chunks.length = 0;
      releaseBody(request);
    }
    await turn.giveWay();
  }
  if (refusal !== null) throw refusal;
  try {
    const body = JSON.parse(Buffer.concat(chunks).toString('utf8')) as unknown;
    await turn.giveWay();
    return body;
  } catch (cause) {
    throw new ApiError('BAD_REQUEST', 'The body is not JSON.', {}, { cause });
  }
}
