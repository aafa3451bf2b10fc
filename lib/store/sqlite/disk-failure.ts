/** SQLite reports an exceeded quota, and a volume that turned read-only, as an I/O error. */
const codes =
  /^(ENOSPC|EDQUOT|EROFS|SQLITE_FULL|SQLITE_READONLY.*|SQLITE_IOERR_(WRITE|FSYNC|DIR_FSYNC|TRUNCATE|SHMOPEN|SHMSIZE))$/;
const causesMax = 5;

/** Returns the code of the error, or of one of its causes, if the disk did not accept a write. Otherwise null. */
export function diskFailureCode(error: unknown): string | null {
  let next = error;
  for (let depth = 0; depth < causesMax && typeof next === 'object' && next !== null; depth += 1) {
    const { code, cause } = next as { readonly code?: unknown; readonly cause?: unknown };
    if (typeof code === 'string' && codes.test(code)) return code;
    next = cause;
  }
  return null;
}

export const isDiskFailure = (error: unknown): boolean => diskFailureCode(error) !== null;

/** Returns false if the disk did not accept the write. Throws any other error. */
export function tryWrite(write: () => unknown): boolean {
  try {
    write();
    return true;
  } catch (error) {
    if (isDiskFailure(error)) return false;
    throw error;
  }
}
