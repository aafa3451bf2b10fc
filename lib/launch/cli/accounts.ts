import { statSync } from 'node:fs';
import { userInfo } from 'node:os';
import { Command } from 'commander';
import type { Role } from '@/lib/access/roles';
import { Audit } from '@/lib/access/accounts/audit';
import { openAccounts } from '@/lib/access/accounts/database';
import { Tokens } from '@/lib/access/accounts/tokens';
import { Users } from '@/lib/access/accounts/users';
import { defaultAudit } from '@/lib/config/audit-schema';
import { bundledClusterId, connectedClusterId, dataDirOf } from '@/lib/config/resolve';
import { StartFault } from '../fault';
import { configInputs, withoutStack } from '../read-config';

/** Where a command was called, as the launcher found it. */
export interface Place {
  /** What people type before the command. */
  readonly start: string;
  readonly workingDir: string;
  readonly defaultDataDir: (() => string) | undefined;
}

export interface Configured {
  readonly dataDir: string;
  readonly hasUsers: boolean;
  readonly roles: readonly Role[];
  readonly clusters: readonly string[];
}

/** With the options by which the console finds its configuration and its data. */
export function command(name: string, description: string): Command {
  return new Command(name)
    .description(description)
    .option('--config <file>', 'configuration file of the console (or ZOODECK_CONFIG)')
    .option('--data <folder>', 'data folder of the console (or ZOODECK_DATA)')
    .configureOutput({ outputError: (text, write) => write(text.replace(/^error: /, '')) })
    .showHelpAfterError()
    .allowExcessArguments(false);
}

/** Secrets and certificates are not read: the shell of an operator often lacks the variables of the service. */
export function configured(
  place: Place,
  options: { readonly config?: string; readonly data?: string },
): Configured {
  return withoutStack(() => {
    const { config, data } = options;
    const inputs = configInputs({ config, data }, process.env, place.workingDir, place.defaultDataDir);
    const { login, roles = [], clusters = [] } = inputs.file?.content ?? {};
    const ids = clusters.map(({ id }) => id);
    return {
      dataDir: dataDirOf(inputs),
      hasUsers: login?.users === true,
      roles,
      clusters: ids.length > 0 ? ids : [bundledClusterId, connectedClusterId],
    };
  });
}

interface Accounts {
  readonly users: Users;
  readonly tokens: Tokens;
  /** Notes what was changed. */
  readonly note: (what: string, name: string) => void;
}

/** Files that root makes in a service's folder would keep the service from writing them. */
export function becomeOwner(dataDir: string): void {
  if (process.getuid?.() !== 0) return;
  const owner = statSync(dataDir, { throwIfNoEntry: false });
  if (owner === undefined || owner.uid === 0) return;
  process.setegid?.(owner.gid);
  process.seteuid?.(owner.uid);
}

function systemUser(): string | null {
  try {
    return userInfo().username;
  } catch {
    // An id without an account, as containers have it.
    return null;
  }
}

export async function withAccounts<T>(
  dataDir: string,
  work: (accounts: Accounts) => T | Promise<T>,
): Promise<T> {
  const by = systemUser();
  becomeOwner(dataDir);
  const db = (() => {
    try {
      return openAccounts(dataDir);
    } catch (cause) {
      const { code, message } = cause as NodeJS.ErrnoException;
      throw new StartFault(`The accounts in ${dataDir} cannot be opened (${code || message}).`, { cause });
    }
  })();
  const audit = new Audit(db, defaultAudit);
  const note = (what: string, name: string): void => {
    audit.note({
      at: Date.now(),
      who: null,
      from: null,
      act: 'settings',
      cluster: null,
      path: null,
      reason: null,
      result: 'done',
      details: { command: what, name, systemUser: by },
    });
  };
  try {
    return await work({ users: new Users(db), tokens: new Tokens(db), note });
  } finally {
    db.close();
  }
}

/** Names as roles write them. What looks the same on a screen must be the same. */
export function checkedName(what: string, name: string): string {
  if (name === '' || name !== name.trim() || /[\p{Cc}\p{Cf}]/u.test(name))
    throw new StartFault(
      `${what} must not be empty, and must have no blanks around it and no invisible characters.`,
    );
  if (name.length > 300) throw new StartFault(`${what} has ${name.length} characters; at most 300 work.`);
  return name;
}

/** Results are on standard output, for scripts; everything else is said beside them. */
export const print = (line: string): void => void process.stdout.write(`${line}\n`);
export const say = (line: string): void => void process.stderr.write(`${line}\n`);

export function printTable(rows: readonly (readonly string[])[]): void {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  for (const row of rows)
    print(
      row
        .map((cell, column) => cell.padEnd(widths[column]!))
        .join('  ')
        .trimEnd(),
    );
}

export const dayOf = (at: number): string => new Date(at).toISOString().slice(0, 16).replace('T', ' ');

export const collect = (value: string, before: readonly string[] = []): string[] => [...before, value];
