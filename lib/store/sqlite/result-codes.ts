/** Names SQLite's results (sqlite.org/rescode.html). Node gives every one the code `ERR_SQLITE_ERROR`, and a number. */

const primaryNames: Readonly<Record<number, string>> = {
  1: 'ERROR',
  3: 'PERM',
  5: 'BUSY',
  6: 'LOCKED',
  7: 'NOMEM',
  8: 'READONLY',
  10: 'IOERR',
  11: 'CORRUPT',
  13: 'FULL',
  14: 'CANTOPEN',
  15: 'PROTOCOL',
  18: 'TOOBIG',
  19: 'CONSTRAINT',
  26: 'NOTADB',
};

/** These distinguish a failed write from a failed read. Other extended results have the name of their primary one. */
const extendedNames: Readonly<Record<number, string>> = {
  266: 'IOERR_READ',
  522: 'IOERR_SHORT_READ',
  778: 'IOERR_WRITE',
  1034: 'IOERR_FSYNC',
  1290: 'IOERR_DIR_FSYNC',
  1546: 'IOERR_TRUNCATE',
  4618: 'IOERR_SHMOPEN',
  4874: 'IOERR_SHMSIZE',
};

/** Puts the name of the result, such as `SQLITE_BUSY`, into the `code` of an error of SQLite. */
export function withResultCode(error: unknown): unknown {
  const { errcode } = error as { readonly errcode?: number };
  if (errcode === undefined) return error;
  const name = extendedNames[errcode] ?? primaryNames[errcode & 0xff] ?? errcode;
  return Object.assign(error as Error, { code: `SQLITE_${name}` });
}
