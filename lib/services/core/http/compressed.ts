import 'server-only';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { encodingHeader } from '@/lib/config/host';

/** A shorter reply fits into the first packets of a connection anyway. */
const compressedFrom = 16_384;
/** Lists of names shrink almost as much as at the default level, in a third of the time. */
const level = 3;

export const acceptsGzip = (request: Request): boolean =>
  /\bgzip\b(?!;\s*q=0(\.0*)?\s*(,|$))/i.test(request.headers.get('accept-encoding') ?? '');

/** The length of a compressed secret can leak its content to an eavesdropper, as in the BREACH attack. */
const revealsSecret = (request: Request): boolean =>
  new URL(request.url).searchParams.getAll('reveal').includes('1');

export const replyHeaders = (type = 'application/json'): Headers =>
  new Headers({ 'content-type': type, 'cache-control': 'no-store' });

/** Returns a complete reply, compressed off the event loop if it is long and the caller accepts that. */
export async function completeResponse(
  request: Request,
  body: string | Buffer<ArrayBuffer>,
  headers = replyHeaders(),
): Promise<Response> {
  if (body.length < compressedFrom || revealsSecret(request)) return new Response(body, { headers });
  headers.set('vary', 'accept-encoding');
  if (!acceptsGzip(request)) return new Response(body, { headers });
  headers.set(encodingHeader, 'gzip');
  return new Response(await promisify(gzip)(body, { level }), { headers });
}
