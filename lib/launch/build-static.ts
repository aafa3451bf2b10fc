// Compresses the build's scripts and styles for static-files.ts. On request, a first visit would wait seconds for that.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';
import { filesBelow } from './build-fingerprint.ts';
import { bytesWithPrefix } from './with-prefix.ts';

/** As for the files that rewrite.ts compresses once. */
const params = { [constants.BROTLI_PARAM_QUALITY]: 10 };

export const isScriptOrStyle = (file: string) => /\.(js|css)$/.test(file);

/**
 * Writes each file of `static` to `compressed`, as a browser gets it without a base path.
 * @param build the folder `.next`
 */
export async function compressStaticFiles(build: string) {
  const folder = path.join(build, 'static');
  const waiting = filesBelow(folder).filter(isScriptOrStyle);
  const work = async () => {
    for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) {
      const target = path.join(build, 'compressed', `${path.relative(folder, file)}.br`);
      const body = await promisify(brotliCompress)(bytesWithPrefix(await readFile(file), ''), { params });
      await mkdir(path.dirname(target), { recursive: true });
      await writeFile(target, body);
    }
  };
  // Node has four threads for this.
  await Promise.all(Array.from({ length: 4 }, work));
}
