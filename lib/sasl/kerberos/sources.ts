import { accessSync, constants, readdirSync, readFileSync, statSync } from 'node:fs';
import { userInfo } from 'node:os';
import { delimiter } from 'node:path';
import { KerberosError } from './error';
import { readKeytab, type KeytabEntry } from './keytab';
import { readKrb5Conf, type Krb5Config } from './krb5-conf';
import { Krb5ConfError } from './profile';
import { readTicketCache, type TicketCache } from './ticket-cache';

type Environment = Readonly<Record<string, string | undefined>>;

const fileError = (message: string): KerberosError => new KerberosError(message, 'file');

const disk = {
  readText: (path: string): string => readFileSync(path, 'utf8'),
  list: (folder: string): string[] => readdirSync(folder),
};

function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}

/** Returns `named`, or else the files in KRB5_CONFIG, or else the system's. Like `kinit`, it skips missing ones. */
function confFiles(named: string | null, environment: Environment): string[] {
  if (named !== null) return [named];
  const listed = (environment.KRB5_CONFIG ?? '').split(delimiter).filter((path) => path !== '');
  if (listed.length === 0) return ['/etc/krb5.conf'].filter(isReadable);
  return listed.some(isReadable) ? listed.filter(isReadable) : listed;
}

/** Throws a KerberosError. */
export function loadKrb5Conf(named: string | null, environment: Environment = process.env): Krb5Config {
  try {
    return readKrb5Conf(confFiles(named, environment), disk);
  } catch (error) {
    if (error instanceof Krb5ConfError) throw fileError(error.message);
    throw error;
  }
}

function readWith<Content>(path: string, what: string, read: (bytes: Buffer) => Content | string): Content {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why = {
      ENOENT: 'there is no such file',
      EACCES: `the user ${userInfo().username} may not read it`,
    }[code ?? ''];
    throw fileError(`the ${what} ${path} cannot be read: ${why ?? (error as Error).message}`);
  }
  const content = read(bytes);
  if (typeof content === 'string') throw fileError(`the ${what} ${path} cannot be read: ${content}`);
  return content;
}

/** Throws a KerberosError. */
export const loadKeytab = (path: string): KeytabEntry[] => readWith(path, 'keytab', readKeytab);
export const loadTicketCache = (path: string): TicketCache => readWith(path, 'ticket cache', readTicketCache);

/** A keytab that is reloaded when its file changes. */
export class WatchedKeytab {
  private entries: readonly KeytabEntry[];
  private changedAt: number;

  /** Throws a KerberosError. */
  constructor(readonly path: string) {
    this.entries = loadKeytab(path);
    this.changedAt = this.time();
  }

  private time(): number {
    return statSync(this.path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  }

  /** `isStale` means that a key was missing. If the reload fails, the previous keys stay. */
  current(isStale: boolean): readonly KeytabEntry[] {
    if (!isStale) return this.entries;
    const time = this.time();
    if (time === this.changedAt) return this.entries;
    try {
      this.entries = loadKeytab(this.path);
      this.changedAt = time;
    } catch (error) {
      if (!(error instanceof KerberosError)) throw error;
    }
    return this.entries;
  }
}
