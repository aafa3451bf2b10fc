import { StartupError } from './startup-error';

/** The launcher does not include the server's code, so this loads its bundle. Throws if a server uses one of the data folders. */
export async function refuseServersIn(folders: readonly string[]): Promise<void> {
  // This file is two folders deep, both as a source and in a bundle.
  const bundle = new URL('../../dist/server/folder-refusal.js', import.meta.url);
  const { refusalFor } = (await import(bundle.href)) as {
    refusalFor: (all: readonly string[]) => string | null;
  };
  const refusal = refusalFor(folders);
  if (refusal !== null) throw new StartupError(refusal);
}
