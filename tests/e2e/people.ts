import type { Browser, BrowserContextOptions } from 'playwright-core';
import { openAccounts } from '@/lib/access/accounts/database';
import { Users } from '@/lib/access/accounts/users';
import { openPage, type WatchedPage } from '../support/browser';
import { startConsole, type ConsoleOptions, type RunningConsole } from '../support/console';

/** Helpers for a console with a login, and for pages of logged-in users. */

export const passwordOf = (name: string): string => `${name}’s password`;

export interface PeopleOptions extends ConsoleOptions {
  /** `roles` as lines of zoodeck.yaml. */
  readonly roles?: readonly string[];
  /** Each user's groups. */
  readonly users: Readonly<Record<string, readonly string[]>>;
}

/** `config` may add other keys. If it has no clusters, the console has one bundled server, the cluster `local`. */
export async function startWithLogin(options: PeopleOptions): Promise<RunningConsole> {
  const { roles = ["{ name: everything, who: ['*'], can: [all] }"], users, config = '', ...rest } = options;
  const lines = roles.map((role) => `  - ${role}\n`).join('');
  const running = await startConsole({
    ...rest,
    config: `login: { users: true }\nroles:\n${lines}${config}`,
  });
  await addUsers(running, users);
  return running;
}

export async function addUsers(
  { dataDir }: RunningConsole,
  users: Readonly<Record<string, readonly string[]>>,
): Promise<void> {
  const db = openAccounts(dataDir);
  for (const [name, groups] of Object.entries(users)) await new Users(db).set(name, passwordOf(name), groups);
  db.close();
}

/** Opens a browser page in which this user is logged in. */
export async function openPageAs(
  browser: Browser,
  { url }: RunningConsole,
  name: string,
  options: BrowserContextOptions = {},
  expected: readonly RegExp[] = [],
): Promise<WatchedPage> {
  const opened = await openPage(browser, options, expected);
  const answer = await opened.page
    .context()
    .request.post(`${url}/api/login`, { data: { name, password: passwordOf(name) } });
  if (!answer.ok()) throw new Error(`${name} cannot log in: ${await answer.text()}`);
  return opened;
}
