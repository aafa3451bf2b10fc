import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { errors, type LineOutput } from '@/lib/command/output';
import { attempt } from '@/server/runtime/proc-files';

/**
 * Runs the user's command for one member. It should not write to a pipe, because a reader that leaves would kill it between
 * the stop and the start. It gets a file without a name instead, which is copied to the pipe.
 */

const copyEveryMs = 100;

interface Channel extends Disposable {
  readonly fd: number;
}

/** Returns null without a temporary folder, as in a read-only container. */
function openNameless(): number | null {
  const file = path.join(os.tmpdir(), `zoodeck-${randomUUID()}`);
  const fd = attempt(() => fs.openSync(file, 'ax+', 0o600));
  if (fd !== null) fs.rmSync(file);
  return fd;
}

function channelTo(output: LineOutput): Channel {
  const fd = output.isPipe || output.failure !== null ? openNameless() : null;
  if (fd === null) return { fd: output.fd, [Symbol.dispose]: () => undefined };
  let copied = 0;
  const copy = (): void => {
    const { size } = fs.fstatSync(fd);
    // `> /dev/stderr` empties the file.
    if (size < copied) copied = 0;
    const bytes = Buffer.alloc(size - copied);
    const length = fs.readSync(fd, bytes, { position: copied });
    copied += length;
    if (length > 0) output.deliver(bytes.subarray(0, length)).catch(() => undefined);
  };
  const timer = setInterval(copy, copyEveryMs);
  return {
    fd,
    [Symbol.dispose]() {
      clearInterval(timer);
      copy();
      fs.closeSync(fd);
    },
  };
}

/** Returns why the command failed, or null. */
export async function runMemberCommand(
  command: string,
  variables: Readonly<Record<string, string>>,
  output: LineOutput,
): Promise<string | null> {
  output.flush();
  try {
    using messages = channelTo(errors);
    using results = output === errors ? null : channelTo(output);
    const child = spawn(command, {
      shell: true,
      stdio: ['inherit', (results ?? messages).fd, messages.fd],
      env: { ...process.env, ...variables },
    });
    const [code, signal] = (await once(child, 'exit')) as [number | null, string | null];
    return code === 0 ? null : `the command ended with ${code ?? signal}`;
  } catch (error) {
    return (error as Error).message;
  }
}
