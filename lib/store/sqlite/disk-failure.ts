import { causeChain } from '@/lib/base/cause-chain';
import { systemCodeOf } from '@/lib/base/system-code';

/** SQLite reports an exceeded quota, and a volume that turned read-only, as an I/O error. */
const codes =
  /^(ENOSPC|EDQUOT|EROFS|SQLITE_FULL|SQLITE_READONLY.*|SQLITE_IOERR_(WRITE|FSYNC|DIR_FSYNC|TRUNCATE|SHMOPEN|SHMSIZE))$/;

/** Returns the code of the error, or of one of its causes, if the disk did not accept a write. Otherwise null. */
export function diskFailureCode(error: unknown): string | null {
  return (
    causeChain(error)
      .map(systemCodeOf)
      .find((code) => codes.test(code)) ?? null
  );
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
