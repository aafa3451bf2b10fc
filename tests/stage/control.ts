import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';

/** Carries an action from another shell to the running stage, over a Unix socket that is named by the console's port. */

export type Action =
  | { readonly kind: 'state' | 'quit' }
  | { readonly kind: 'stop' | 'start'; readonly application: string }
  | {
      readonly kind: 'deploy';
      readonly application: string;
      readonly hasNewAddresses: boolean;
      readonly pauseMs: number;
    }
  | { readonly kind: 'lose-leader' | 'regain-leader'; readonly partition?: string }
  | { readonly kind: 'restart-console'; readonly isFresh: boolean; readonly checkout?: string };

export interface Outcome {
  readonly isDone: boolean;
  readonly message: string;
}

/** Read once, because the running stage changes its temporary folder. */
const folder = tmpdir();
const socketOf = (port: number): string => path.join(folder, `zoodeck-stage-${port}.sock`);

/** Runs one action at a time. The caller must already listen on `port`, which proves that an existing socket is stale. */
export async function serveActions(port: number, run: (action: Action) => Promise<string>): Promise<void> {
  let last: Promise<unknown> = Promise.resolve();
  const answer = async (socket: Socket, request: string): Promise<void> => {
    let outcome: Outcome;
    try {
      outcome = { isDone: true, message: await run(JSON.parse(request) as Action) };
    } catch (error) {
      outcome = { isDone: false, message: (error as Error).message };
    }
    socket.end(JSON.stringify(outcome));
  };
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    let request = '';
    socket.setEncoding('utf8');
    socket.on('data', (chunk: string) => (request += chunk));
    socket.on('end', () => void (last = last.then(() => answer(socket, request))));
    socket.on('error', () => socket.destroy());
  });
  const remove = (): void => rmSync(socketOf(port), { force: true });
  remove();
  process.on('exit', remove);
  await once(server.listen(socketOf(port)), 'listening');
}

export async function sendAction(port: number, action: Action): Promise<Outcome> {
  const socket = connect(socketOf(port));
  try {
    await once(socket, 'connect');
  } catch {
    return { isDone: false, message: `No stage is ready on port ${port}. Start one with npm run stage.` };
  }
  socket.end(JSON.stringify(action));
  const reply = await text(socket);
  return reply === ''
    ? { isDone: action.kind === 'quit', message: 'The stage has ended.' }
    : (JSON.parse(reply) as Outcome);
}
