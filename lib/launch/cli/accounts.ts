import { existsSync, statSync } from 'node:fs';
import { userInfo } from 'node:os';
import { Command } from 'commander';
import type { Role } from '@/lib/access/roles';
import { Audit } from '@/lib/access/accounts/audit';
import { accountMigrations, accountsFile, openAccounts } from '@/lib/access/accounts/database';
import { Tokens } from '@/lib/access/accounts/tokens';
import { Users } from '@/lib/access/accounts/users';
import { readArchiveState } from '@/lib/archive/state';
import { accountNameMax, isAccountName } from '@/lib/api/account-rules';
import { catchSignals, onInterrupt } from '@/lib/command/interrupt';
import { print, printError } from '@/lib/command/output';
import { defaultAudit } from '@/lib/config/audit-schema';
import { bundledClusterId, connectedClusterId, dataDirOf } from '@/lib/config/resolve';
import { readStoredClusters } from '@/lib/config/stored-clusters';
import { StartupError } from '../startup-error';
import { configInputs, configuresArchives, withoutStack } from '../read-config';
import { recordDatabases } from '@/lib/store/files/known-databases';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';
import type { Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';

export interface CliContext {
  /** The command prefix that users type, such as `zoodeck`. */
  readonly start: string;
  readonly workingDir: string;
  readonly defaultDataDir: (() => string) | undefined;
}

export interface CliConfig {
  readonly dataDir: string;
  readonly hasUsers: boolean;
  readonly hasArchives: boolean;
  readonly roles: readonly Role[];
  readonly clusters: readonly string[];
}

export function command(name: string, description: string): Command {
  return new Command(name)
    .description(description)
    .option('--config <file>', 'configuration file of the console (or ZOODECK_CONFIG)')
    .option('--data <folder>', 'data folder of the console (or ZOODECK_DATA)')
    .configureOutput({ outputError: (text, write) => write(text.replace(/^error: /, '')) })
    .showHelpAfterError()
    .allowExcessArguments(false);
}

/** Most commands need no clusters, so they also work for a user who cannot read that file. */
function addedInBrowser(dataDir: string): string[] {
  try {
    return readStoredClusters(dataDir).clusters.map(({ entry }) => entry.id);
  } catch {
    return [];
  }
}

/** Does not read secrets or certificates, because an operator's shell often lacks the service's variables. */
export function readCliConfig(
  context: CliContext,
  options: { readonly config?: string; readonly data?: string },
): CliConfig {
  return withoutStack(() => {
    const { config, data } = options;
    const inputs = configInputs({ config, data }, process.env, context.workingDir, context.defaultDataDir);
    const { login, roles = [], clusters = [] } = inputs.file?.content ?? {};
    const ids = clusters.map(({ id }) => id);
    return {
      dataDir: dataDirOf(inputs),
      hasUsers: login?.users === true,
      hasArchives: configuresArchives(inputs),
      roles,
      clusters: [
        ...(ids.length > 0 ? ids : [bundledClusterId, connectedClusterId]),
        ...addedInBrowser(dataDirOf(inputs)),
      ],
    };
  });
}

interface Accounts {
  readonly users: Users;
  readonly tokens: Tokens;
  readonly note: (what: string, name: string) => void;
}

/** Switches from root to the folder's owner. Otherwise the service could not write to the files that are created. */
export function becomeOwner(dataDir: string): void {
  if (process.getuid?.() !== 0) return;
  const owner = statSync(dataDir, { throwIfNoEntry: false });
  if (owner === undefined || owner.uid === 0) return;
  process.setegid?.(owner.gid);
  process.seteuid?.(owner.uid);
}

/**
 * With systemd's `DynamicUser`, the owner can reach the folder only inside the service. Root may then use an existing
 * database, because SQLite gives its other files the same owner.
 */
function becomeOwnerOfAccounts(dataDir: string): void {
  const isRootSafe = process.getuid?.() === 0 && existsSync(accountsFile(dataDir));
  becomeOwner(dataDir);
  if (!isRootSafe) return;
  try {
    statSync(dataDir);
  } catch {
    process.seteuid?.(0);
  }
}

export function systemUser(): string | null {
  try {
    return userInfo().username;
  } catch {
    // The user id has no account, as is common in containers.
    return null;
  }
}

/** Only a command that adds something creates the database, because a folder that has one is not restored at start. */
function openCliAccounts(dataDir: string, { mayCreate = false } = {}): Db {
  if (statSync(accountsFile(dataDir), { throwIfNoEntry: false }) === undefined) {
    if (!mayCreate) return openDatabase(':memory:', accountMigrations);
    recordDatabases(dataDir, Date.now());
  }
  return openAccounts(dataDir);
}

function warnIfReplaced(dataDir: string): void {
  try {
    const { replacedBy } = readArchiveState(dataDir);
    if (replacedBy === null) return;
    const successor =
      replacedBy.console === null ? 'another console' : `the console on ${replacedBy.console}`;
    printError(
      `Warning: ${successor} has replaced this one, and has its own users and tokens. Run the command there too.`,
    );
  } catch {
    // The console reports a damaged file, which must not prevent a revocation.
  }
}

export async function withAccounts<T>(
  dataDir: string,
  work: (accounts: Accounts) => T | Promise<T>,
  options: { readonly mayCreate?: boolean } = {},
): Promise<T> {
  const by = systemUser();
  becomeOwnerOfAccounts(dataDir);
  warnIfReplaced(dataDir);
  // SQLite removes its temporary files only when the database is closed.
  catchSignals();
  using db = (() => {
    try {
      return openCliAccounts(dataDir, options);
    } catch (cause) {
      const { code, message } = cause as NodeJS.ErrnoException;
      throw new StartupError(`The accounts in ${dataDir} cannot be opened (${code || message}).`, { cause });
    }
  })();
  using _ = onInterrupt(() => db.close());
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
  } catch (cause) {
    if (cause instanceof StartupError || !isDiskFailure(cause)) throw cause;
    throw new StartupError(
      `The console's disk is full or read-only (${dataDir}), so the command did not finish. Free some space there, and run it again.`,
      { cause },
    );
  }
}

/** Validates a name for use in roles. */
export function checkedName(what: string, name: string): string {
  if (!isAccountName(name))
    throw new StartupError(
      `${what} must not be empty, and must have no spaces around it and no invisible characters.`,
    );
  if (name.length > accountNameMax)
    throw new StartupError(`${what} has ${name.length} characters; the limit is ${accountNameMax}.`);
  return name;
}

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

export const formatUtcMinute = (at: number): string =>
  new Date(at).toISOString().slice(0, 16).replace('T', ' ');

export const collect = (value: string, before: readonly string[] = []): string[] => [...before, value];
