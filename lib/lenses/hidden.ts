/** The console is not allowed to read a znode. Lenses must not report it as missing. */
export class HiddenZnodeError extends Error {
  override readonly name = 'HiddenZnodeError';

  constructor(readonly path: string) {
    super(`The console may not read ${path}.`);
  }
}

/** For optional data: returns `otherwise` if the console is not allowed to read it. */
export async function ifAllowed<T>(read: () => Promise<T>, otherwise: T): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof HiddenZnodeError) return otherwise;
    throw error;
  }
}
