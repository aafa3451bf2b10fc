import { rmSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import {
  reservedBytes,
  type ArchiveOrder,
  type FromArchiveWriter,
  type ToArchiveWriter,
} from '@/lib/archive/messages';
import { encrypted } from './encryption';
import { zipData } from './write';

/** The process that builds a scheduled archive, because copying a database blocks. It exits with the console. */

async function* messagesOf({ dataDir, staging, key }: ArchiveOrder): AsyncGenerator<FromArchiveWriter> {
  const zip = new PassThrough();
  const content = { totalBytes: 0, largestBytes: 0, copyBytes: 0 };
  const onCopy = (bytes: number): void => void (content.copyBytes = Math.max(content.copyBytes, bytes));
  // The consumer sees a failure only as a closed stream, so the cause comes from here.
  const zipping = zipData({ dataDir, staging, reservedBytes, onCopy }, zip).then(
    ({ files }) => {
      for (const { bytes } of files) {
        content.totalBytes += bytes;
        content.largestBytes = Math.max(content.largestBytes, bytes);
      }
      return null;
    },
    (error: unknown) => error as Error,
  );
  try {
    for await (const bytes of encrypted(zip, key)) yield { type: 'chunk', bytes: Buffer.from(bytes) };
    await zipping;
    yield { type: 'end', content };
  } catch (error) {
    const cause = zip.destroyed ? await zipping : null;
    yield { type: 'failed', message: (cause ?? (error as Error)).message };
  }
}

process.once('message', (order: ArchiveOrder) => {
  const messages = messagesOf(order);
  // The copies are not encrypted, and a console that was killed cannot delete them.
  const abandon = (): never => {
    rmSync(order.staging, { recursive: true, force: true, maxRetries: 3 });
    process.exit(0);
  };
  process.once('disconnect', abandon);
  process.on('message', (_: ToArchiveWriter) => {
    void messages.next().then(({ value }) => process.send?.(value, (error: unknown) => error && abandon()));
  });
});
