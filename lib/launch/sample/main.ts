import { parseConnectionString } from '@/lib/base/connection-string';
import { Actor } from './actor';
import { sampleClientSpecs } from './clients';
import { sampleClientsPath, type FromClients, type ToClients } from './messages';
import { createInitialZnodes } from './initial-znodes';

/**
 * The process of the sample clients: `main.js 127.0.0.1:2181/zoodeck-sample`. The console starts it and receives status
 * updates. It exits when the console does, or when the sample tree is deleted. The sample is their chroot, so they cannot
 * change anything else.
 */

const reportEveryMs = 100;

async function main(text: string): Promise<void> {
  const connection = parseConnectionString(text);
  if (typeof connection === 'string') throw new Error(connection);
  let reportTimer: NodeJS.Timeout | null = null;
  const report = (): void => {
    reportTimer = null;
    const message: FromClients = { actors: actors.map((actor) => actor.view()) };
    if (process.connected) process.send?.(message);
  };
  const end = async (): Promise<void> => {
    await Promise.all(actors.map((actor) => actor.end()));
    process.exit(0);
  };
  let restoring: Promise<void> | null = null;
  const restore = (): Promise<void> => {
    restoring ??= createInitialZnodes(connection, sampleClientsPath)
      .then((exists) => (exists ? undefined : end()))
      // No member responded. The clients retry on their own.
      .catch(() => undefined)
      .finally(() => (restoring = null));
    return restoring;
  };
  const context = {
    connection: { ...connection, chroot: connection.chroot + sampleClientsPath },
    onChange: () => void (reportTimer ??= setTimeout(report, reportEveryMs)),
    restore,
  };
  const actors = sampleClientSpecs.map((spec) => new Actor(spec, context));
  process.once('disconnect', () => void end());
  process.once('SIGTERM', () => void end());
  process.on('message', ({ crash }: ToClients) => {
    actors.find((actor) => actor.view().name === crash)?.crash();
  });
  await restore();
  for (const actor of actors) void actor.run();
}

void main(process.argv[2] ?? '');
