import fs from 'node:fs';

/** Reads Linux's /proc. A process may end at any time, or belong to another user, so a failure is only a missing answer. */

export function attempt<Value>(read: () => Value): Value | null {
  try {
    return read();
  } catch {
    return null;
  }
}

export const readOrEmpty = (file: string): string => attempt(() => fs.readFileSync(file, 'utf8')) ?? '';
export const linkOrNull = (link: string): string | null => attempt(() => fs.readlinkSync(link));
export const namesIn = (folder: string): string[] => attempt(() => fs.readdirSync(folder)) ?? [];

export const hasProc = (): boolean => linkOrNull('/proc/self') !== null;

export const procPids = (): number[] =>
  namesIn('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number);

/** Begins with field 3, the state. Field 2, the program's name in parentheses, may contain spaces. */
function statFields(pid: number): string[] {
  const text = readOrEmpty(`/proc/${pid}/stat`);
  return text.slice(text.lastIndexOf(')') + 2).split(' ');
}

/** A zombie has exited, and has no open files. */
export const isZombie = (pid: number): boolean => statFields(pid)[0] === 'Z';

/** The start time in clock ticks since boot, which detects a reused pid. Empty if it is unknown. */
export const startTicksOf = (pid: number): string => statFields(pid)[19] ?? '';

/** The pids of a process, from the one in this namespace to the one in its own container. */
export const nestedPidsOf = (pid: number): number[] =>
  (/^NSpid:\s+(.*)$/m.exec(readOrEmpty(`/proc/${pid}/status`))?.[1] ?? `${pid}`).split(/\s+/).map(Number);

/** The kernel gives the host's pid namespace a fixed number. */
export const isInContainer = (): boolean =>
  ![null, 'pid:[4026531836]'].includes(linkOrNull('/proc/self/ns/pid'));

/** True with the mount option `hidepid`, and with systemd's `ProtectProc`. */
export const hidesOtherUsers = (): boolean => hasProc() && readOrEmpty('/proc/1/stat') === '';

/** The process may belong to another user. */
export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') return false;
  }
  return !isZombie(pid);
}
