import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { expect } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { joinPath } from '@/lib/protocol/path';
import { closePages, openPage, sharedBrowser, type WatchedPage } from '../support/browser';
import { startConsole, type ConsoleOptions, type RunningConsole } from '../support/console';
import { memberKinds, startMember, type Member, type MemberKind } from '../support/member';
import { otherClient } from '../support/other-client';
import { Writer } from '../support/writer';
import { pageUrl } from './pages';

/** A console, the members behind it, and a browser. */
export interface Stage {
  readonly console: RunningConsole;
  /** A page in a context of its own. */
  open(options?: BrowserContextOptions, expected?: readonly RegExp[]): Promise<WatchedPage>;
  /** Stops the members too. */
  stop(): Promise<void>;
}

export async function setStage(members: readonly Member[], options: ConsoleOptions): Promise<Stage> {
  const [running, browser] = await Promise.all([startConsole(options), sharedBrowser()]);
  return {
    console: running,
    open: (context, expected) => openPage(browser, context, expected),
    async stop() {
      await closePages();
      await running.stop();
      await Promise.all(members.map((member) => member.stop()));
    },
  };
}

/**
 * One console with three clusters: Apache's server, ours, and Apache's again as a read-only cluster. The pages must
 * show the same for both servers.
 */
export interface Scene extends Stage {
  readonly members: Readonly<Record<MemberKind, Member>>;
  readonly writers: Readonly<Record<MemberKind, Writer>>;
}

export const readOnlyCluster = 'apache-read-only';

export async function setScene(): Promise<Scene> {
  const started = await Promise.all(memberKinds.map((kind) => startMember(kind)));
  const members = { apache: started[0]!, zoodeck: started[1]! };
  const config = [
    'clusters:',
    ...memberKinds.flatMap((kind) => [`  - id: ${kind}`, `    connect: ${members[kind].address}`]),
    `  - id: ${readOnlyCluster}`,
    `    connect: ${members.apache.address}`,
    '    readOnly: true',
    '',
  ].join('\n');
  const stage = await setStage(started, { config, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
  const writers = { apache: new Writer(members.apache.port), zoodeck: new Writer(members.zoodeck.port) };
  return { ...stage, members, writers };
}

let shared: Promise<Scene> | undefined;

/** Its processes are killed when the worker exits (tests/support/child.ts). */
async function setSceneUntilExit(): Promise<Scene> {
  const scene = await setScene();
  process.once('exit', () => {
    for (const { dataDir } of [scene.console, ...Object.values(scene.members)])
      rmSync(dirname(dataDir), { recursive: true, force: true, maxRetries: 3 });
  });
  return scene;
}

async function deleteBelow(client: ZooKeeperClient, parent: string): Promise<void> {
  const paths = (await client.getChildren(parent)).value.children.map((name) => joinPath(parent, name));
  await Promise.all(
    paths
      .filter((path) => path !== '/zookeeper')
      .map(async (path) => {
        await deleteBelow(client, path);
        await client.delete(path, -1);
      }),
  );
}

/**
 * The scene that the files of a worker share, and that ends with it. `stop` only deletes the znodes. Use `setScene` for
 * tests that change the console's settings, or that need an empty history.
 */
export async function sharedScene(): Promise<Scene> {
  const scene = await (shared ??= setSceneUntilExit());
  const stop = async () => {
    await closePages();
    const clean = shared;
    // If a znode cannot be deleted, the next file gets a new scene.
    shared = undefined;
    for (const { port } of Object.values(scene.members)) {
      const client = otherClient(port);
      await deleteBelow(client, '/').finally(() => client.close());
    }
    shared = clean;
  };
  return { ...scene, stop };
}

/** Runs `work` on the tree page with a znode open. Fails on any unexpected browser error. */
export async function inTree(
  scene: Scene,
  cluster: string,
  path: string,
  work: (page: Page) => Promise<void>,
  options: BrowserContextOptions = {},
  expected: readonly RegExp[] = [],
): Promise<void> {
  const { page, faults, close } = await scene.open(options, expected);
  try {
    await page.goto(pageUrl(scene.console.url, cluster, 'tree', path));
    await page.getByRole('treeitem', { selected: true }).waitFor();
    await work(page);
    expect(faults).toEqual([]);
  } finally {
    await close();
  }
}
