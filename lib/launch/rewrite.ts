import type { OutgoingHttpHeader, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { builtBasePath } from './built-base-path.ts';
import { bytesWithPrefix, withPrefix } from './with-prefix.ts';

/**
 * Replaces the placeholder base path in Next's responses with the request's actual one. Pages and their assets are small,
 * so text is buffered, rewritten and compressed. Other content passes through. Responses of `/api` do not come here, so
 * znode data is never rewritten. Next needs the base path at build time, so the placeholder lets one build work under any
 * sub-path.
 */

export type Encoding = 'br' | 'gzip' | null;

/** The Vary header, for caches between the console and the browser. */
export const varyHeader = 'accept-encoding, x-forwarded-prefix';

const compressedFromBytes = 1_024;
/**
 * Brotli's quality. For pages, which are compressed on each request, 5 is within 1 % of 9 at a fraction of the time. Files that are
 * compressed once get 10, which is 6 % smaller.
 */
const brotliQualities = { once: 5, kept: 10 } as const;
const rewritten =
  /^(text\/html|text\/x-component|text\/css|(text|application)\/javascript|application\/json)\b/;

export function encodingOf(accept: string | undefined): Encoding {
  const offers = (accept ?? '').split(',').map((part) => part.trim().toLowerCase());
  const accepts = (name: string) =>
    offers.some(
      (offer) => offer === name || (offer.startsWith(`${name};`) && !/;\s*q=0(\.0*)?$/.test(offer)),
    );
  if (accepts('br')) return 'br';
  return accepts('gzip') ? 'gzip' : null;
}

const builtRoot = new RegExp(`${builtBasePath}(?!/)`, 'g');

/** In a header, the placeholder alone is a link to the root. */
export function headerWithPrefix(
  value: number | string | readonly string[],
  prefix: string,
): OutgoingHttpHeader {
  const rewrite = (text: string): string =>
    withPrefix(prefix === '' ? text.replace(builtRoot, '/') : text, prefix);
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? rewrite(value) : value.map(rewrite);
}

export async function compress(
  body: Buffer,
  encoding: Encoding,
  use: keyof typeof brotliQualities = 'once',
): Promise<Buffer> {
  if (encoding === null) return body;
  if (encoding === 'gzip') return promisify(gzip)(body, { level: 9 });
  const params = { [constants.BROTLI_PARAM_QUALITY]: brotliQualities[use] };
  return promisify(brotliCompress)(body, { params });
}

/** Patches the response so that its text is rewritten and compressed. */
export function rewriteResponse(response: ServerResponse, prefix: string, encoding: Encoding): void {
  const originals = {
    writeHead: response.writeHead.bind(response),
    write: response.write.bind(response) as (...args: unknown[]) => boolean,
    end: response.end.bind(response) as (...args: unknown[]) => ServerResponse,
  };
  const chunks: Buffer[] = [];
  let isBuffering: boolean | null = null;
  /** Decides from the headers, at the first write or the end. A pass-through response sends its headers then. */
  const shouldBuffer = (): boolean => {
    if (isBuffering !== null) return isBuffering;
    for (const [name, value] of Object.entries(response.getHeaders()))
      if (String(value).includes(builtBasePath)) response.setHeader(name, headerWithPrefix(value!, prefix));
    // Next repeats the target of a redirect in a body without a type.
    const isText =
      rewritten.test(String(response.getHeader('content-type') ?? '')) || response.hasHeader('location');
    isBuffering = isText && mayHaveBody(response);
    if (!isBuffering) originals.writeHead(response.statusCode);
    return isBuffering;
  };
  const bufferChunk = (args: readonly unknown[]): void => {
    const [chunk, charset] = args;
    if (typeof chunk === 'string') {
      chunks.push(Buffer.from(chunk, typeof charset === 'string' ? (charset as BufferEncoding) : 'utf8'));
    } else if (chunk instanceof Uint8Array) chunks.push(Buffer.from(chunk));
    const callback = args.findLast((arg) => typeof arg === 'function') as (() => void) | undefined;
    if (callback !== undefined) queueMicrotask(callback);
  };
  Object.assign(response, {
    writeHead: (status: number, ...rest: unknown[]) => {
      response.statusCode = status;
      const headers = rest.findLast((arg) => typeof arg === 'object') as OutgoingHttpHeaders | undefined;
      for (const [name, value] of Object.entries(headers ?? {})) {
        if (value !== undefined) response.setHeader(name, value as Exclude<OutgoingHttpHeader, undefined>);
      }
      return response;
    },
    // Headers are sent with the first byte, and may change until then.
    flushHeaders: () => undefined,
    write: (...args: unknown[]) => {
      if (!shouldBuffer()) return originals.write(...args);
      bufferChunk(args);
      return true;
    },
    end: (...args: unknown[]) => {
      if (!shouldBuffer()) return originals.end(...args);
      bufferChunk(args);
      void sendText(response, bytesWithPrefix(Buffer.concat(chunks), prefix), encoding, originals);
      return response;
    },
  });
}

function mayHaveBody({ req, statusCode }: ServerResponse): boolean {
  return req.method !== 'HEAD' && statusCode !== 204 && statusCode !== 304;
}

async function sendText(
  response: ServerResponse,
  body: Buffer,
  encoding: Encoding,
  originals: { writeHead: (status: number) => unknown; end: (body: Buffer) => unknown },
): Promise<void> {
  const compresses = encoding !== null && body.length >= compressedFromBytes;
  const sent = compresses ? await compress(body, encoding) : body;
  if (response.destroyed) return;
  response.setHeader('vary', [response.getHeader('vary'), varyHeader].flat().filter(Boolean).join(', '));
  response.removeHeader('transfer-encoding');
  response.setHeader('content-length', sent.length);
  if (compresses) response.setHeader('content-encoding', encoding);
  originals.writeHead(response.statusCode);
  originals.end(sent);
}
