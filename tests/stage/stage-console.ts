import type { Page } from 'playwright-core';
import { startConsole, type RunningConsole } from '../support/console';
import { ConsoleApi, zoodeck } from '../support/console-api';

/** The stage's console, with a login, a team's role and masks. */

export const stageCluster = 'production';
export const stageUsers = {
  operator: { name: 'olivia', password: 'example-operator', group: 'sre' },
  team: { name: 'tom', password: 'example-developer', group: 'order' },
} as const;
export type StageUser = keyof typeof stageUsers;

export const maskedPaths = ['/dubbo/config/**', '/config/**'];
export const teamPaths = [
  '/dubbo/com.example.order.*/**',
  '/dubbo/mapping/com.example.order.*',
  '/services/order-*/**',
  '/config/order-*/**',
];

export interface StageConsoleOptions {
  /** Another built checkout to run. */
  readonly checkout?: string;
  /** Leaves out the team's role and the masks. Release 0.8 rejects that role, and checks no application with a mask. */
  readonly isUnrestricted?: boolean;
  /** The URL of an alert target. */
  readonly webhook?: string;
  readonly env?: Record<string, string>;
}

export interface StageConsole {
  readonly running: RunningConsole;
  /** When its process was first started, on the clock of `performance.now()`. */
  readonly startedAt: number;
  /** Returns the cookie of a new login, as `name=value`. */
  logIn(user: StageUser): Promise<string>;
}

function configOf(connect: string, isUnrestricted: boolean, webhook?: string): string {
  const { operator, team } = stageUsers;
  const operators = { name: 'operators', who: [`group:${operator.group}`], can: ['all'] };
  const developers = {
    name: 'order-team',
    who: [`group:${team.group}`],
    on: { paths: teamPaths },
    can: ['edit', 'clients'],
  };
  // The members have no HTTP ports, and the default ports may belong to other programs on this machine.
  const cluster = { id: stageCluster, connect, production: true, adminServer: false, metricsProvider: false };
  const config = {
    clusters: [cluster],
    login: { users: true },
    alerts: webhook === undefined ? [] : [{ type: 'webhook', url: webhook }],
    roles: isUnrestricted ? [operators] : [operators, developers],
    masked: isUnrestricted ? [] : [{ paths: maskedPaths }],
  };
  return JSON.stringify(config, null, 2);
}

/** `connect` is the stage's `members` or `balancer`. */
export async function startStageConsole(
  connect: string,
  { checkout, isUnrestricted = false, webhook, env }: StageConsoleOptions = {},
): Promise<StageConsole> {
  let startedAt = 0;
  const prepare = (dataDir: string): void => {
    for (const { name, password, group } of Object.values(stageUsers))
      zoodeck(['user', 'add', name, '--group', group, '--data', dataDir], password, checkout);
    startedAt = performance.now();
  };
  const running = await startConsole({
    config: configOf(connect, isUnrestricted, webhook),
    checkout,
    env,
    prepare,
  });
  return {
    running,
    startedAt,
    logIn: (user) => new ConsoleApi(running.url).logIn(stageUsers[user].name, stageUsers[user].password),
  };
}

/** Makes the page use the login that `logIn` returned. */
export async function addLogin(page: Page, url: string, cookie: string): Promise<void> {
  const at = cookie.indexOf('=');
  await page.context().addCookies([{ name: cookie.slice(0, at), value: cookie.slice(at + 1), url }]);
}
