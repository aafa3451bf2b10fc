import 'server-only';
import { spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import type { SshTarget } from '@/lib/base/ssh-target';
import type { Transport } from '@/lib/client/dialer';
import type { ClusterSettings } from '@/lib/config/settings';
import { abortable } from '@/lib/connect/tunnel/abortable';
import type { Hop } from '@/lib/connect/tunnel/hop';
import { hopError } from '@/lib/connect/tunnel/hop-error';
import { sshLogIn } from '@/lib/connect/tunnel/login';
import { loginMs } from '@/lib/connect/tunnel/ssh-tunnel';
import { clusterTunnels } from '@/lib/services/core/clusters/dialer';

/** Runs a command locally or over SSH. It gets no input and no terminal, so it cannot wait for a password. */

/** The exit code, or the name of the signal. */
export type Exit = number | string;

export interface CommandControl {
  /** Ends the command. */
  readonly signal: AbortSignal;
  readonly print: (text: string) => void;
}

/** A server started by the command may keep the output open forever, so the last lines are awaited only briefly. */
const lastLinesMs = 500;

function waitForExit(
  command: NodeJS.EventEmitter,
  outputs: readonly Readable[],
  { signal, print }: CommandControl,
): Promise<Exit> {
  for (const output of outputs) output.setEncoding('utf8').on('data', print);
  const ended = new Promise<Exit>((resolve, reject) => {
    let exit: Exit | null = null;
    const end = (): void =>
      exit === null ? reject(new Error('the connection ended before the command')) : resolve(exit);
    command.on('error', reject).once('close', end);
    command.once('exit', (code: number | null, name: string) => {
      exit = code ?? name;
      setTimeout(end, lastLinesMs).unref();
    });
  });
  return abortable(ended, signal);
}

/** The command gets its own process group, so Ctrl-C at the console does not reach a member that it started. */
export async function runLocally(
  [program, ...args]: readonly string[],
  folder: string,
  running: CommandControl,
): Promise<Exit> {
  const child = spawn(/* turbopackIgnore: true */ program!, args, {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
    windowsHide: true,
  });
  try {
    return await waitForExit(child, [child.stdout, child.stderr], running);
  } finally {
    // Kill only the command: a member that it started must keep running.
    if (running.signal.aborted) child.kill('SIGKILL');
  }
}

interface Host {
  readonly hop: Hop;
  readonly way: Transport;
  readonly passphrase: string | undefined;
}

/** Logs in to a member's host with the cluster's SSH settings, through its jump hosts. */
export async function runOnMember(
  cluster: ClusterSettings,
  target: SshTarget,
  line: string,
  running: CommandControl,
): Promise<Exit> {
  const shell = await abortable(clusterTunnels(cluster).shellOf(target), running.signal);
  return runOverSsh(line, { ...shell, passphrase: cluster.ssh?.passphrase?.reveal() }, running);
}

export async function runOverSsh(
  line: string,
  { hop, way, passphrase }: Host,
  running: CommandControl,
): Promise<Exit> {
  const timeout = new AbortController();
  const giveUp = (): void => timeout.abort(hopError(hop, 'silent'));
  const timer = setTimeout(giveUp, loginMs);
  running.signal.addEventListener('abort', giveUp);
  const open = () => way(hop, { withinMs: loginMs, signal: timeout.signal });
  const { client, stream } = await sshLogIn(hop, open, passphrase, timeout.signal).finally(() =>
    clearTimeout(timer),
  );
  const ran = new Promise<Exit>((resolve, reject) => {
    client.exec(line, (error, channel) => {
      if (error) return reject(error);
      resolve(waitForExit(channel, [channel, channel.stderr], running));
      channel.end();
    });
  });
  try {
    return await abortable(ran, running.signal);
  } finally {
    client.end();
    stream.destroy();
  }
}
