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

/** Returns a complete JSON reply, compressed off the event loop if it is long and the caller accepts that. */
export async function jsonResponse(request: Request, text: string, headers: Headers): Promise<Response> {
  if (text.length < compressedFrom) return new Response(text, { headers });
  headers.set('vary', 'accept-encoding');
  if (!acceptsGzip(request)) return new Response(text, { headers });
  headers.set(encodingHeader, 'gzip');
  return new Response(await promisify(gzip)(text, { level }), { headers });
}
