import fs from 'node:fs';
import path from 'node:path';
import { systemReason } from './sentence';

/** Finds out what the name of a file on a command line means. */

/** A named file cannot be read or written. The message is a sentence for users. */
export class FileError extends Error {
  constructor(name: string, verb: 'read' | 'written' | 'used', cause: unknown) {
    const reason = typeof cause === 'string' ? cause : systemReason(cause);
    super(`${name.replace(/^standard /, 'Standard ')} cannot be ${verb}: ${reason}.`, { cause });
  }
}

/** The limit of Linux. */
const linksMax = 40;
const descriptorPattern = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/;
const standardNames = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];
const windowsDevice = /^\\\\\.\\/;

function linkTargetOf(file: string): string | null {
  try {
    // The system resolves `..` from the link's real folder, and only after the links before it.
    const target = fs.readlinkSync(file);
    return path.isAbsolute(target) ? target : fs.realpathSync.native(path.dirname(file)) + path.sep + target;
  } catch {
    // It is not a link. Any other obstacle is reported when the file is opened.
    return null;
  }
}

/** Follows symbolic links, also dangling ones. Returns a number for a descriptor of this process, such as /dev/fd/63. */
export function followLinks(given: string): string | number {
  let file = given;
  for (let count = 0; count <= linksMax; count += 1) {
    const descriptor = Number(descriptorPattern.exec(file)?.[1] ?? standardNames.indexOf(file));
    if (descriptor >= 0) return descriptor;
    const target = windowsDevice.test(file) ? null : linkTargetOf(file);
    if (target === null) return file;
    file = target;
  }
  throw new FileError(given, 'used', 'its symbolic links form a loop');
}

/** Whether it is `-`, a pipe or a device. These can be neither read twice nor replaced. */
export function isStream(given: string): boolean {
  // Looking at a named pipe of Windows would use up its connection.
  if (windowsDevice.test(given) || isStandardInput(given)) return true;
  try {
    const stat = fs.statSync(given);
    // Only Linux opens a descriptor's file from the start again.
    if (stat.isFile()) return process.platform !== 'linux' && typeof followLinks(given) === 'number';
    return !stat.isDirectory();
  } catch {
    return false;
  }
}

export const isStandardInput = (given: string): boolean => given === '-' || followLinks(given) === 0;

/** Refuses to read standard input twice, because the second reader would get nothing. */
export function requireOneStandardInput(names: readonly (string | undefined)[]): void {
  const count = names.filter((name) => name !== undefined && isStandardInput(name)).length;
  if (count > 1)
    throw new FileError('standard input', 'read', `it is named ${count} times, and can be read only once`);
}

/** For an option that cannot take a stream. `needed` is, for example, `a folder`. */
export function refuseDash(option: string, given: string | undefined, needed: string): void {
  if (given === '-')
    throw new FileError(`${option} -`, 'used', `it needs ${needed}, and - is standard input or output`);
}
