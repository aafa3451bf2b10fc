import type { Browser } from 'playwright-core';
import { pagePaths } from '@/lib/queries/paths';
import { launchBrowser } from '../support/browser';
import { startChild } from '../support/child';
import { startCompany, type Company } from '../support/company';
import { startConsole } from '../support/console';
import { root } from '../support/member';
import { loadMs } from '../support/page-timing';
import { cluster, inPage, menu, overviewSign } from './feel-steps';
import { median } from './median';

/**
 * Measures what a console does only once: its start, and the first use of a page's code.
 *
 * A start and a first link spend most of their time on running code for the first time. `--figure start` measures seven
 * starts, each with its first chart.
 */

const rounds = 7;
const titles = [
  'start until the Overview shows',
  'then the menu to Metrics, until its lines',
  'the same in a second browser, when the console has loaded its code',
  'the slowest other response meanwhile, and while Tree first opens',
];

async function measure(browser: Browser, company: Company, checkout: string): Promise<number[]> {
  const config = `clusters: [{ id: ${cluster}, connect: '${company.member.address}' }]`;
  const began = performance.now();
  const { url, stop } = await startConsole({ config, checkout });
  try {
    const startMs = await inPage(browser, async (page) => {
      await loadMs(page, url + pagePaths.overview(cluster), overviewSign);
      return performance.now() - began;
    });
    const probe = startChild(process.execPath, [`${root}/tests/bench/health-probe.ts`, `${url}/api/health`]);
    try {
      const openCharts = () => inPage(browser, (page) => menu(page, url, 'Metrics, with its lines'));
      const firstMs = await openCharts();
      const secondMs = await openCharts();
      await inPage(browser, (page) => menu(page, url, 'Tree'));
      return [startMs, firstMs, secondMs, Number(probe.output().trim().split('\n').at(-1))];
    } finally {
      await probe.kill();
    }
  } finally {
    await stop();
  }
}

/** Returns a Markdown table. `baseline` is a built checkout. The two take turns, so that both meet the same machine. */
export async function benchStart(baseline?: string): Promise<string> {
  const checkouts = baseline === undefined ? [root] : [root, baseline];
  const results = checkouts.map((): number[][] => []);
  const company = await startCompany();
  const browser = await launchBrowser();
  try {
    for (let round = 0; round < rounds; round += 1)
      for (const [index, checkout] of checkouts.entries())
        results[index]!.push(await measure(browser, company, checkout));
  } finally {
    await browser.close();
    await company.stop();
  }
  const summary = (times: number[]): string =>
    `${median(times).toFixed(0)} (${Math.min(...times).toFixed(0)} to ${Math.max(...times).toFixed(0)})`;
  return [
    [`ms, the median of ${rounds} starts`, ...['measured', 'baseline'].slice(0, checkouts.length)],
    ['---', ...checkouts.map(() => '---:')],
    ...titles.map((title, row) => [title, ...results.map((own) => summary(own.map((times) => times[row]!)))]),
  ]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');
}
