import { userInfo } from 'node:os';
import { delimiter } from 'node:path';
import { KerberosError } from './error';
import { blockingFiles, type Files } from './files';
import { readKeytab, type KeytabEntry } from './keytab';
import { readKrb5Conf, type Krb5Config } from './krb5-conf';
import { Krb5ConfError } from './profile';
import { readTicketCache, type TicketCache } from './ticket-cache';

type Environment = Readonly<Record<string, string | undefined>>;

const fileError = (message: string): KerberosError => new KerberosError(message, 'file');

/** A folder counts too. */
function isReadable(path: string, files: Files): boolean {
  try {
    files.read(path);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EISDIR';
  }
}

/** Returns `named`, or else the files in KRB5_CONFIG, or else the system's. Like `kinit`, it skips missing ones. */
function confFiles(named: string | null, environment: Environment, files: Files): string[] {
  if (named !== null) return [named];
  const listed = (environment.KRB5_CONFIG ?? '').split(delimiter).filter((path) => path !== '');
  const readable = (listed.length === 0 ? ['/etc/krb5.conf'] : listed).filter((path) =>
    isReadable(path, files),
  );
  return readable.length > 0 ? readable : listed;
}

/** Throws a KerberosError. */
export function loadKrb5Conf(
  named: string | null,
  environment: Environment = process.env,
  files = blockingFiles,
): Krb5Config {
  const disk = {
    readText: (path: string) => files.read(path).toString('utf8'),
    list: (folder: string) => files.list(folder),
  };
  try {
    return readKrb5Conf(confFiles(named, environment, files), disk);
  } catch (error) {
    if (error instanceof Krb5ConfError) throw fileError(error.message);
    throw error;
  }
}

function readWith<Content>(
  path: string,
  what: string,
  files: Files,
  read: (bytes: Buffer) => Content | string,
): Content {
  let bytes: Buffer;
  try {
    bytes = files.read(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const denied = code === 'EACCES' ? `the user ${userInfo().username} may not read it` : null;
    const why = code === 'ENOENT' ? 'there is no such file' : denied;
    throw fileError(`the ${what} ${path} cannot be read: ${why ?? (error as Error).message}`);
  }
  const content = read(bytes);
  if (typeof content === 'string') throw fileError(`the ${what} ${path} cannot be read: ${content}`);
  return content;
}

/** Throws a KerberosError. */
export const loadKeytab = (path: string, files = blockingFiles): KeytabEntry[] =>
  readWith(path, 'keytab', files, readKeytab);
export const loadTicketCache = (path: string, files = blockingFiles): TicketCache =>
  readWith(path, 'ticket cache', files, readTicketCache);
