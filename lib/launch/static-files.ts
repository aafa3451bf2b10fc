import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import path from 'node:path';
import { promisify } from 'node:util';
import { brotliDecompress } from 'node:zlib';
import { LRUCache } from 'lru-cache';
import { detachedBytes } from '@/lib/protocol/detached-bytes';
import { builtBasePath } from './built-base-path.ts';
import { compress, encodingOf, varyHeader, type Encoding } from './rewrite';
import { bytesWithPrefix } from './with-prefix.ts';

/**
 * Serves the build's scripts and styles. The build has compressed most of them (build-static.ts). For a base
 * path or another encoding, a file is converted once and cached in memory. Their URLs contain a content hash, so
 * browsers may cache them forever.
 */

const cacheBytesMax = 32 * 1_048_576;
const types: Readonly<Record<string, string>> = {
  '.js': 'application/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
};

/** At least one of the paths is set. The package has an original only if it is not compressed, or has the placeholder. */
interface StaticFile {
  readonly type: string;
  readonly original?: string;
  readonly compressed?: string;
}

export class StaticFiles {
  /** Keyed by URL. Only files listed at startup are served, which rules out path traversal. */
  private readonly files = new Map<string, StaticFile>();
  private readonly bodies = new LRUCache<string, Buffer>({
    maxSize: cacheBytesMax,
    sizeCalculation: (body) => Math.max(1, body.length),
  });

  constructor(root: string) {
    this.list(path.join(root, '.next', 'static'), 'original');
    this.list(path.join(root, '.next', 'compressed'), 'compressed');
  }

  /** Serves the file, or returns false if the URL is not a static file. */
  async serve(
    request: IncomingMessage,
    response: ServerResponse,
    url: string,
    prefix: string,
  ): Promise<boolean> {
    if (request.method !== 'GET' && request.method !== 'HEAD') return false;
    const name = nameOf(url);
    const file = name === null ? undefined : this.files.get(name);
    if (file === undefined) return false;
    const encoding = encodingOf(request.headers['accept-encoding']);
    const key = `${encoding} ${prefix} ${name}`;
    const body = this.bodies.get(key) ?? detachedBytes(await bodyOf(file, prefix, encoding));
    this.bodies.set(key, body);
    response.writeHead(200, {
      'content-type': file.type,
      'cache-control': 'public, max-age=31536000, immutable',
      'content-length': body.length,
      vary: varyHeader,
      ...(encoding === null ? {} : { 'content-encoding': encoding }),
    });
    response.end(request.method === 'HEAD' ? undefined : body);
    return true;
  }

  private list(folder: string, form: 'original' | 'compressed'): void {
    for (const relative of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
      const name = `/_next/static/${relative.replace(/\.br$/, '').split(path.sep).join('/')}`;
      const type = types[path.extname(name)];
      if (type === undefined) continue;
      this.files.set(name, { ...this.files.get(name), type, [form]: path.join(folder, relative) });
    }
  }
}

async function bodyOf(
  { original, compressed }: StaticFile,
  prefix: string,
  encoding: Encoding,
): Promise<Buffer> {
  if (original !== undefined && (compressed === undefined || prefix !== '')) {
    const bytes = await readFile(original);
    if (compressed === undefined || bytes.includes(builtBasePath))
      return compress(bytesWithPrefix(bytes, prefix), encoding, 'kept');
  }
  const body = await readFile(compressed!);
  return encoding === 'br' ? body : compress(await promisify(brotliDecompress)(body), encoding);
}

function nameOf(url: string): string | null {
  try {
    return decodeURIComponent(url.split('?')[0]!);
  } catch {
    return null;
  }
}
