/** A fatal problem with a data folder or its disk. The message names the file, the position and the remedy. */
export class StorageError extends Error {
  override readonly name = 'StorageError';
}

/** Files copied from elsewhere can move the zxid back, so errors do not advise that. */
export const recoveryAdvice =
  'Run zkData recover inspect on the data folder; docs/operate/recovery.md has the steps.';

export function diskError(doing: string, file: string, cause: unknown): StorageError {
  const code = (cause as NodeJS.ErrnoException | undefined)?.code;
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
  const reason =
    (code === undefined ? undefined : known[code]) ??
    (cause instanceof Error ? cause.message : String(cause));
  return new StorageError(`${doing} ${file} failed: ${reason}.`, { cause });
}
