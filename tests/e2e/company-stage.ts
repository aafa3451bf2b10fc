import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { closePages, openPage, sharedBrowser, type WatchedPage } from '../support/browser';
import { startCompany, type Company } from '../support/company';
import { startConsole, type RunningConsole } from '../support/console';
import { laptop } from './everyday-stage';

export const cluster = 'mall';

/** Sets up a console without a login, whose one cluster is the company's stock Apache server. */
export function companyStage() {
  const stage = {} as { company: Company; running: RunningConsole };
  const opened: WatchedPage[] = [];
  beforeAll(async () => {
    stage.company = await startCompany();
    const config = `clusters: [{ id: ${cluster}, connect: '${stage.company.member.address}' }]`;
    stage.running = await startConsole({ config });
  });
  afterEach(async () => {
    const pages = opened.splice(0);
    await Promise.all(pages.map(({ close }) => close()));
    expect(pages.flatMap(({ faults }) => faults)).toEqual([]);
  });
  afterAll(async () => {
    await Promise.all([closePages(), stage.running?.stop()]);
    await stage.company?.stop();
  });
  /** Opens a page that lasts until the end of the test. */
  const open = async (address: string, screen: BrowserContextOptions = laptop): Promise<Page> => {
    const watched = await openPage(await sharedBrowser(), screen, [/status of 404/]);
    opened.push(watched);
    await watched.page.goto(`${stage.running.url}${address}`);
    return watched.page;
  };
  return { stage, open };
}
