import fs from 'node:fs';
import path from 'node:path';

/** Writes an `xdg-open` into the folder, which Linux and Wine call for a browser. Returns the addresses that it has got. */
export function recordOpenedPages(folder: string): () => string[] {
  const record = path.join(folder, 'opened.txt');
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(record, '');
  fs.chmodSync(record, 0o666);
  fs.writeFileSync(path.join(folder, 'xdg-open'), `#!/bin/sh\necho "$1" >> '${record}'\n`, { mode: 0o755 });
  return () => fs.readFileSync(record, 'utf8').match(/.+/g) ?? [];
}
