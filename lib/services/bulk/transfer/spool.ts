import 'server-only';
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { clock } from '@/lib/config/clock';
import { ScratchFile } from '@/lib/data/backup/scratch-file';
import { diskFull, uploads } from './uploads';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';

/** Emits one part of an export file, with backpressure. */
export type Emit = (part: string | Uint8Array) => Promise<void>;

/** How long a download may delay its export in total. */
const waitMaxMs = 5_000;
/** The disk space left free for the console's databases. */
const reservedBytes = 256 * 1_048_576;

/**
 * Keeps a slow download from holding the recorder's copy, which costs memory for every change. Once the download has
 * used up its time, the rest of the file goes to the disk at full speed, and is sent from there.
 */
class Spool {
  private waitedMs = 0;
  private file: ScratchFile | null = null;
  private sending: Promise<void> = Promise.resolve();
  private failure: { readonly error: unknown } | null = null;

  constructor(
    private readonly emit: Emit,
    private readonly requireWanted: () => void,
  ) {}

  readonly write: Emit = async (part) => {
    if (this.failure !== null) throw this.failure.error;
    if (this.file === null) return this.sendDirectly(part);
    const { file } = this;
    const bytes = typeof part === 'string' ? Buffer.from(part) : part;
    const position = await file.append(bytes).catch((error: unknown) => {
      throw isDiskFailure(error) ? diskFull(error) : error;
    });
    this.sendLater(file, position, bytes.length);
  };

  async finish(): Promise<void> {
    await this.sending;
    if (this.failure !== null) throw this.failure.error;
  }

  [Symbol.dispose](): void {
    this.file?.close();
  }

  private async sendDirectly(part: string | Uint8Array): Promise<void> {
    const began = clock.now();
    this.track(this.emit(part));
    const isLate = await new Promise<boolean>((resolve) => {
      const cancel = clock.after(Math.max(0, waitMaxMs - this.waitedMs), () => resolve(true));
      void this.sending.then(() => {
        cancel();
        resolve(false);
      });
    });
    this.waitedMs += clock.now() - began;
    if (isLate || this.waitedMs >= waitMaxMs)
      this.file = new ScratchFile(path.join(uploads().folder, randomUUID()), {
        reservedBytes,
        isUnlinked: true,
      });
  }

  /** A method of its own, so that the callback does not keep the part in memory. */
  private sendLater(file: ScratchFile, position: number, length: number): void {
    this.track(
      this.sending.then(() => {
        if (this.failure !== null) return;
        this.requireWanted();
        return this.emit(file.read(position, length));
      }),
    );
  }

  private track(sending: Promise<void>): void {
    this.sending = sending.catch((error: unknown) => void (this.failure ??= { error }));
  }
}

/** Runs `write` at its own speed, and resolves when the download has everything. */
export async function withSpool(
  emit: Emit,
  requireWanted: () => void,
  write: (emit: Emit) => Promise<void>,
): Promise<void> {
  using spool = new Spool(emit, requireWanted);
  await write(spool.write);
  await spool.finish();
}
