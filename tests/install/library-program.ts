import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { runToEnd } from '../support/child';
import { root } from '../support/member';

const program = `
import { isKeeperError, openAcl, parseConnectionString, ZooKeeperClient } from 'zoodeck/client';
import { Lock } from 'zoodeck/recipes';

const connection = parseConnectionString(process.argv[2] ?? '');
if (typeof connection === 'string') throw new Error(connection);
await using client = new ZooKeeperClient({ connection, sessionTimeoutMs: 10_000 });
client.connect();
await using held = await new Lock(client, '/lock').acquire();
const fence: bigint = held.fence;
await client.setData('/lock', Buffer.from('fence ' + fence), -1);
const { value } = await client.getData('/lock');
console.log(value.data?.toString() === 'fence ' + fence, value.stat.version);
await held.release();
const missing = await client.getData('/missing').catch((error: unknown) => error);
console.log(isKeeperError(missing, 'NONODE'), openAcl.length);
`;

/** Writes a program that uses the package's exports, and compiles it to `main.js`. Returns the compiler's output. */
export async function compileLibraryProgram(project: string): Promise<string> {
  await writeFile(path.join(project, 'main.ts'), program);
  const options = [
    '--strict',
    '--module',
    'nodenext',
    '--target',
    'es2022',
    '--lib',
    'es2022',
    '--types',
    'node',
  ];
  const tsc = path.join(root, 'node_modules/typescript/bin/tsc');
  return runToEnd(tsc, [...options, 'main.ts'], { cwd: project });
}
