import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { connect, createServer, type Socket } from 'node:net';
import path from 'node:path';
import { fourLetter } from '../four-letter';
import { startInProcess } from '../in-process';
import { freePort } from '../ports';
import { removeDir, tempDir } from '../temp';

/** Values of `mntr` by key, without `zk_`. `zxid` is the one in `srvr`. */
export type Figures = Readonly<Record<string, number | string>>;

/**
 * A real member behind a relay that replaces figures in `mntr` and `srvr`. Real members of one ensemble report nearly
 * the same figures, so a page could confuse them unnoticed. Roles, sessions and all other words stay real.
 */
export interface ScriptedMember {
  /** The relay's port, for the console. */
  readonly port: number;
  /** The member's own port. */
  readonly ownPort: number;
  /** Closes only the relay, so that the member still serves in its ensemble. */
  cutOff(): void;
  stop(): Promise<void>;
}

/** The console subtracts its own share from these, so the script's clients are added to the real ones. */
const added = ['num_alive_connections', 'packets_received'];

function rewrite(word: string, answer: string, { zxid, ...figures }: Figures): string {
  if (word === 'srvr') return zxid === undefined ? answer : answer.replace(/^Zxid: .*/m, `Zxid: ${zxid}`);
  if (!answer.startsWith('zk_')) return answer;
  const lines = answer.trimEnd().split('\n');
  const values = new Map(lines.map((line) => line.slice('zk_'.length).split('\t') as [string, string]));
  for (const [key, value] of Object.entries(figures))
    values.set(key, String(added.includes(key) ? Number(values.get(key)) + Number(value) : value));
  return [...values].map(([key, value]) => `zk_${key}\t${value}\n`).join('');
}

export async function startScriptedMember(
  id: number,
  settings: Readonly<Record<string, string | number>>,
  figures: () => Figures,
): Promise<ScriptedMember> {
  const dir = await tempDir('scripted');
  await writeFile(path.join(dir, 'myid'), `${id}\n`);
  const server = await startInProcess(dir, settings);
  const sockets = new Set<Socket>();
  const relay = createServer((socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
    socket.once('data', (first) => {
      const word = first.toString('latin1', 0, 4);
      if (word === 'mntr' || word === 'srvr') {
        fourLetter(server.port, word).then(
          (answer) => socket.end(rewrite(word, answer, figures())),
          () => socket.destroy(),
        );
        return;
      }
      const member = connect(server.port, '127.0.0.1').on('error', () => socket.destroy());
      member.write(first);
      socket.on('close', () => member.destroy());
      socket.pipe(member).pipe(socket);
    });
  });
  const port = await freePort();
  await once(relay.listen(port, '127.0.0.1'), 'listening');
  const cutOff = (): void => {
    relay.close();
    for (const socket of sockets) socket.destroy();
  };
  let stopped: Promise<void> | undefined;
  return {
    port,
    ownPort: server.port,
    cutOff,
    stop() {
      cutOff();
      return (stopped ??= server.close().then(() => removeDir(dir)));
    },
  };
}
