import fs from 'node:fs';
import { onInterrupt } from './interrupt';

export interface TemporaryFolder extends Disposable {
  readonly path: string;
}

/** Makes a folder that only its owner can read. It is removed when it is disposed of, or the command is interrupted. */
export function temporaryFolder(prefix: string): TemporaryFolder {
  using cleanUp = new DisposableStack();
  const remove = (): void => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  // A signal is caught from here on, and handled only after the folder exists.
  cleanUp.use(onInterrupt(remove));
  const folder = fs.mkdtempSync(prefix);
  cleanUp.defer(remove);
  return Object.assign(cleanUp.move(), { path: folder });
}
