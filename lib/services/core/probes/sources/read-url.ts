import 'server-only';
import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import type { Dialer } from '@/lib/client/dialer';

export interface UrlLimits {
  /** For the whole request. */
  readonly timeoutMs: number;
  readonly bytesMax: number;
}

export class UrlReadError extends Error {
  override readonly name = 'UrlReadError';

  constructor(
    message: string,
    /** The start of the error response's body, which often gives the reason. */
    readonly body = '',
  ) {
    super(message);
  }
}

const errorBodyBytesMax = 4_096;

/** Returns the body of a 200 response. Redirects are not followed. */
export async function readUrl(
  url: URL,
  dialer: Dialer,
  { timeoutMs, bytesMax }: UrlLimits,
  headers: Readonly<Record<string, string>> = {},
): Promise<{ text: string; bytes: number }> {
  const signal = AbortSignal.timeout(timeoutMs);
  const tls = url.protocol === 'https:';
  const host = url.hostname.replace(/^\[|\]$/g, '');
  const port = Number(url.port) || (tls ? 443 : 80);
  const stream = await dialer.connect({ host, port }, { tls, withinMs: timeoutMs });
  const request = tls ? https.get : http.get;
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { createConnection: () => stream, headers, signal }, resolve).on('error', reject);
  });
  const chunks: Buffer[] = [];
  let bytes = 0;
  // Leaving the loop early destroys the response, and with it the connection.
  for await (const chunk of response as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    chunks.push(chunk);
    if (response.statusCode !== 200 && bytes > errorBodyBytesMax) break;
    if (bytes > bytesMax) throw new UrlReadError(`answers with more than ${bytesMax} bytes`);
  }
  const text = Buffer.concat(chunks).toString('utf8');
  if (response.statusCode !== 200) throw new UrlReadError(`answers with status ${response.statusCode}`, text);
  return { text, bytes };
}
