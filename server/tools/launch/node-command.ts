import path from 'node:path';
import { processLabel } from '@/server/config/jvm-flags';
import type { Environment } from '../server-process';

/** Translates a zkServer command and the variables of Apache's scripts into a command line for Node. */

export interface NodeCommand {
  readonly args: readonly string[];
  /** The variables to set for it. */
  readonly variables: Readonly<Record<string, string>>;
}

/** A smaller JVM heap is not passed on, because Node's default is about that large. */
const heapMibMin = 2048;

const wordsOf = (text: string | undefined): string[] => text?.match(/\S+/g) ?? [];

/** Returns the last heap size that the JVM would get, or 0. */
function heapMibOf(env: Environment): number {
  const flags = [
    `-Xmx${env.ZK_SERVER_HEAP ?? ''}m`,
    ...wordsOf(env.SERVER_JVMFLAGS),
    ...wordsOf(env.JVMFLAGS),
  ];
  const [, size = 0, unit] = flags.map((flag) => /^-Xmx(\d+)([gGmM])$/.exec(flag)).findLast(Boolean) ?? [];
  return Number(size) * (unit?.toLowerCase() === 'g' ? 1024 : 1);
}

/** `folder` has the bundles main.js and zk-server.js. */
export function nodeCommand(words: readonly string[], env: Environment, folder: string): NodeCommand {
  const heapMib = heapMibOf(env);
  const flags = [
    // With V8's default of 16 MiB, a large transaction's objects survive several collections, which costs 10 % more CPU.
    '--max-semi-space-size=32',
    ...(heapMib >= heapMibMin ? [`--max-old-space-size=${heapMib}`] : []),
    // The operator's own flags come last, so they override these.
    ...wordsOf(env.SERVER_NODE_FLAGS),
  ];
  const variables: Record<string, string> = { SERVER_NODE_FLAGS: flags.join(' ') };
  if (env.ZOO_DATADIR_AUTOCREATE_DISABLE)
    variables.SERVER_JVMFLAGS = `-Dzookeeper.datadir.autocreate=false ${env.SERVER_JVMFLAGS ?? ''}`;
  const args =
    words[0] === 'start-foreground'
      ? [...flags, path.join(folder, 'main.js'), processLabel, ...words.slice(1)]
      : [path.join(folder, 'zk-server.js'), ...words];
  return { args, variables };
}
