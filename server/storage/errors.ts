import { systemCodeOf } from '@/lib/base/system-code';

/** A fatal problem with a data folder or its disk. The message names the file, the position and the remedy. */
export class StorageError extends Error {
  override readonly name = 'StorageError';
  /** Apache's exception for the same problem, for the server's log. */
  readonly exception: string | undefined;

  constructor(message: string, options: ErrorOptions & { readonly exception?: string } = {}) {
    super(message, options);
    this.exception = options.exception;
  }
}

/** A data folder is missing, or may not be used. */
export class FolderAccessError extends StorageError {}

/** Another server holds the folder. */
export class FolderInUseError extends StorageError {}

/** Files copied from elsewhere can move the zxid back, so errors do not advise that. */
export const recoveryAdvice =
  'Run zkData recover inspect on the data folder; docs/operate/recovery.md has the steps.';

const systemTexts: Readonly<Record<string, string>> = {
  ENOSPC: 'No space left on device',
  EDQUOT: 'Disk quota exceeded',
  EIO: 'Input/output error',
  ESTALE: 'Stale file handle',
  EROFS: 'Read-only file system',
  EACCES: 'Permission denied',
  EPERM: 'Operation not permitted',
  ENOENT: 'No such file or directory',
  ENOTDIR: 'Not a directory',
  EMFILE: 'Too many open files',
  ENFILE: 'Too many open files in system',
};

/** Returns Java's exception for an error of the file system, if it is a common one. */
export function ioException(error: unknown): string | undefined {
  const text = systemTexts[systemCodeOf(error)];
  return text === undefined ? undefined : `IOException: ${text}`;
}

export function diskError(doing: string, file: string, cause: unknown): StorageError {
  const known: Record<string, string> = {
    ENOSPC: 'the disk is full; free space on it and start the server again',
    EDQUOT: 'the disk quota is used up; raise it and start the server again',
    EIO: 'the disk reports an input/output error; check it before starting the server again',
    EROFS: 'the file system is mounted read-only',
    EACCES: 'permission denied; the server must be able to write there',
    EPERM: 'the operation is not permitted there',
    ENOENT: 'it does not exist',
    ENOTDIR: 'a part of the path is not a directory',
    EMFILE: 'the process has no file descriptor left; raise its limit (ulimit -n)',
  };
  const reason = known[systemCodeOf(cause)] ?? (cause instanceof Error ? cause.message : String(cause));
  return new StorageError(`${doing} ${file} failed: ${reason}.`, { cause, exception: ioException(cause) });
}
