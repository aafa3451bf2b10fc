import 'server-only';
import { constants, open } from 'node:fs/promises';
import path from 'node:path';
import { logTailChars } from '@/lib/api/limits';
import type { Member } from '@/lib/base/connection-string';
import type { LocalizedText } from '@/lib/base/localized-text';
import { shellLine } from '@/lib/base/shell-line';
import type { LogSettings } from '@/lib/config/logs-schema';
import type { ClusterSettings } from '@/lib/config/settings';
import { abortable } from '@/lib/connect/tunnel/abortable';
import { isHopError } from '@/lib/connect/tunnel/hop-error';
import { localize } from '@/lib/i18n/localize';
import { fillPlaceholders, type Placeholders } from '../restarts/command';
import { runLocally, runOnMember } from '../restarts/run-command';

/** Reads the end of a member's log from a file or a command, with a limit on bytes and time. */

export interface Tail {
  readonly text: string;
  readonly modifiedAt: number | null;
  readonly fault: LocalizedText | null;
}

const waitSeconds = 15;
/** A command that prints its whole log is ended here. Its last lines would be old, so they are not used. */
const outputMax = 64 * logTailChars;

const failed = (fault: LocalizedText): Tail => ({ text: '', modifiedAt: null, fault });
const withoutFirstLine = (text: string): string => text.slice(text.indexOf('\n') + 1);

async function fileTail(file: string): Promise<Tail> {
  // Opening a pipe would otherwise wait for a writer.
  await using handle = await open(file, constants.O_RDONLY | constants.O_NONBLOCK);
  const stats = await handle.stat();
  if (!stats.isFile()) return failed(localize('logs.faults.file', { file, why: 'not a file' }));
  const start = Math.max(0, stats.size - logTailChars);
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(stats.size - start), { position: start });
  const text = buffer.toString('utf8', 0, bytesRead);
  return { text: start > 0 ? withoutFirstLine(text) : text, modifiedAt: stats.mtimeMs, fault: null };
}

type Run = (control: Parameters<typeof runLocally>[2]) => ReturnType<typeof runLocally>;

async function outputTail(run: Run, timeout: AbortSignal): Promise<Tail> {
  const flooded = new AbortController();
  let output = '';
  let total = 0;
  const print = (text: string): void => {
    total += text.length;
    output += text;
    if (output.length > 2 * logTailChars) output = output.slice(-logTailChars);
    if (total > outputMax) flooded.abort();
  };
  const stop = (): void => flooded.abort();
  timeout.addEventListener('abort', stop);
  try {
    const exit = await run({ signal: flooded.signal, print });
    const text = total > logTailChars ? withoutFirstLine(output.slice(-logTailChars)) : output;
    if (exit === 0) return { text, modifiedAt: null, fault: null };
    return failed(
      localize('logs.faults.exit', { exit, line: text.trim().split('\n').at(-1)!.slice(0, 200) }),
    );
  } catch (error) {
    if (total > outputMax)
      return failed(localize('logs.faults.tooLong', { mebibytes: outputMax / logTailChars }));
    throw error;
  } finally {
    timeout.removeEventListener('abort', stop);
  }
}

/** The last line of the output is the file's time of modification, if the host's `date` supports that. */
async function remoteFileTail(file: string, overSsh: (line: string) => Promise<Tail>): Promise<Tail> {
  const name = shellLine([file.startsWith('-') ? `./${file}` : file]);
  const tail = await overSsh(
    `tail -c ${logTailChars} ${name} && echo && (date -r ${name} +%s 2>/dev/null || echo)`,
  );
  const [last = '', seconds] = /\n(\d*)\n$/.exec(tail.text.slice(-30)) ?? [];
  const text = tail.text.slice(0, tail.text.length - last.length);
  return { ...tail, text, modifiedAt: seconds ? 1000 * Number(seconds) : null };
}

/** Never rejects. */
export async function readTail(
  cluster: ClusterSettings,
  { from, ssh, folder }: LogSettings,
  member: Member,
  values: Placeholders,
): Promise<Tail> {
  const { words, unknown } = fillPlaceholders('file' in from ? [from.file] : from.run, values);
  if (unknown.length > 0) return failed(localize('logs.faults.placeholder', { name: `{${unknown[0]}}` }));
  const timeout = AbortSignal.timeout(waitSeconds * 1000);
  try {
    if (ssh === null && 'file' in from)
      return await abortable(fileTail(path.resolve(folder, words[0]!)), timeout);
    if (ssh === null) return await outputTail((control) => runLocally(words, folder, control), timeout);
    const overSsh = (line: string) =>
      outputTail((control) => runOnMember(cluster, { host: member.host, ...ssh }, line, control), timeout);
    return await ('file' in from ? remoteFileTail(words[0]!, overSsh) : overSsh(shellLine(words)));
  } catch (error) {
    if (timeout.aborted) return failed(localize('logs.faults.timeout', { seconds: waitSeconds }));
    if (isHopError(error)) return failed(localize('explanation', error.explained));
    const { code, message } = error as NodeJS.ErrnoException;
    return failed(localize('logs.faults.file', { file: words[0]!, why: code ?? message }));
  }
}
