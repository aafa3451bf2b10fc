import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import path from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { compressStaticFiles } from '@/lib/launch/build-static';
import { builtBasePath } from '@/lib/launch/built-base-path';
import { StaticFiles } from '@/lib/launch/static-files';
import { removeDir, tempDir } from '../../support/temp';

const decoders = { br: brotliDecompressSync, gzip: gunzipSync, identity: (body: Buffer) => body };

describe.each(['checkout', 'package'])('the static files of a %s', (kind) => {
  let root: string;
  let files: StaticFiles;
  beforeAll(async () => {
    root = await tempDir('static');
    const folder = path.join(root, '.next', 'static');
    mkdirSync(folder, { recursive: true });
    writeFileSync(path.join(folder, 'plain.js'), '"节点"');
    writeFileSync(path.join(folder, 'linked.js'), `"${builtBasePath}/节点"`);
    await compressStaticFiles(path.join(root, '.next'));
    if (kind === 'package') rmSync(path.join(folder, 'plain.js'));
    files = new StaticFiles(root);
  });
  afterAll(() => removeDir(root));

  async function served(
    name: string,
    prefix: string,
    encoding: keyof typeof decoders,
  ): Promise<string | null> {
    let text: string | null = null;
    const request = { method: 'GET', headers: { 'accept-encoding': encoding } } as IncomingMessage;
    const response = {
      writeHead: () => null,
      end: (body: Buffer) => (text = String(decoders[encoding](body))),
    };
    await files.serve(request, response as unknown as ServerResponse, `/_next/static/${name}`, prefix);
    return text;
  }

  test.each(['br', 'gzip', 'identity'] as const)(
    'have the base path of each request, in %s',
    async (encoding) => {
      for (const prefix of ['', '/zk']) {
        expect(await served('plain.js', prefix, encoding)).toBe('"节点"');
        expect(await served('linked.js', prefix, encoding)).toBe(`"${prefix}/节点"`);
      }
    },
  );

  test.each(['plain.js.br', '../compressed/plain.js.br', 'other.js'])('do not include %s', async (name) => {
    expect(await served(name, '', 'identity')).toBeNull();
  });
});
