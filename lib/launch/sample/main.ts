import { parseConnectionString } from '@/lib/base/connection-string';
import { Actor } from './actor';
import { cast } from './cast';
import { place, type FromClients, type ToClients } from './messages';
import { prepareStage } from './stage';

/**
 * The process of the sample clients: `main.js 127.0.0.1:2181/zoodeck-sample`. The console starts it and receives status
 * updates. It exits when the console does, or when the sample tree is deleted.
 */

const tellEveryMs = 100;

async function main(text: string): Promise<void> {
  const connection = parseConnectionString(text);
  if (typeof connection === 'string') throw new Error(connection);
  let telling: NodeJS.Timeout | null = null;
  const tell = (): void => {
    telling = null;
    const message: FromClients = { actors: actors.map((actor) => actor.view()) };
    if (process.connected) process.send?.(message);
  };
  const end = async (): Promise<void> => {
    await Promise.all(actors.map((actor) => actor.end()));
    process.exit(0);
  };
  let restoring: Promise<void> | null = null;
  const restore = (): Promise<void> => {
    restoring ??= prepareStage(connection, place)
      .then((isThere) => (isThere ? undefined : end()))
      // No member responded. The clients retry on their own.
      .catch(() => undefined)
      .finally(() => (restoring = null));
    return restoring;
  };
  const around = {
    connection: { ...connection, chroot: connection.chroot + place },
    onChange: () => void (telling ??= setTimeout(tell, tellEveryMs)),
    restore,
  };
  const actors = cast.map((part) => new Actor(part, around));
  process.once('disconnect', () => void end());
  process.once('SIGTERM', () => void end());
  process.on('message', ({ crash }: ToClients) => {
    actors.find((actor) => actor.view().name === crash)?.crash();
  });
  await restore();
  for (const actor of actors) void actor.live();
}

void main(process.argv[2] ?? '');
