import 'server-only';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import path from 'node:path';
import type { ArchiveContent, FromArchiveWriter, ToArchiveWriter } from '@/lib/archive/messages';
import { consoleHost } from '@/lib/config/host';
import type { Secret } from '@/lib/config/secret';

/** Yields an encrypted archive of the data folder. A child process builds it, only as fast as it is consumed. */
export async function* encryptedArchive(
  key: Secret,
  signal: AbortSignal,
  onEnd: (content: ArchiveContent) => void,
): AsyncGenerator<Buffer, void> {
  const { settings, startProgram } = consoleHost();
  const { dataDir } = settings;
  const parent = path.join(dataDir, 'console', 'archive-staging');
  const clear = (): Promise<void> => rm(parent, { recursive: true, force: true, maxRetries: 3 });
  await clear();
  await mkdir(parent, { mode: 0o700 });
  const staging = await mkdtemp(path.join(parent, 'copy-'));
  signal.throwIfAborted();
  const child = startProgram('launch/archive', [], 256, 'advanced');
  child.stderr?.resume();
  const kill = (): void => void child.kill('SIGKILL');
  signal.addEventListener('abort', kill);
  let failure: FromArchiveWriter | null = null;
  let deliver = (_: FromArchiveWriter): void => undefined;
  child.on('message', (message: FromArchiveWriter) => deliver(message));
  const ended = new Promise<void>((resolve) => {
    const end = (reason: string | number | null): void => {
      failure = { type: 'failed', message: `The process that builds the archive ended (${reason}).` };
      deliver(failure);
      resolve();
    };
    child.once('exit', (code, name) => end(name ?? code)).on('error', ({ message }) => end(message));
  });
  const send = (message: ToArchiveWriter): void => void child.send(message, () => undefined);
  const next = (): Promise<FromArchiveWriter> =>
    new Promise((resolve) => {
      deliver = resolve;
      if (failure === null) send('next');
      else resolve(failure);
    });
  try {
    send({ dataDir, staging, key: key.reveal() });
    for (let message = await next(); ; message = await next()) {
      if (message.type === 'end') return onEnd(message.content);
      if (message.type === 'failed') throw new Error(message.message);
      yield message.bytes;
    }
  } finally {
    signal.removeEventListener('abort', kill);
    kill();
    await ended;
    await clear();
  }
}
