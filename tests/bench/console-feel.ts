import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Browser, Page } from 'playwright-core';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { valueText } from '../e2e/pages';
import { launchBrowser } from '../support/browser';
import { startCompany, type Company } from '../support/company';
import { startConsole } from '../support/console';
import { loadMs } from '../support/page-timing';
import * as steps from './feel-steps';
import { cluster, documents, inPage, largePath, roundTripMs } from './feel-steps';
import { median } from './median';

/** Measures how soon the console answers everyday actions, each beside its floor and, on request, an earlier release. */

const vpn = `round trip ${roundTripMs} ms`;
type Figures = Record<string, number>;

const routes = Array.from({ length: 18_500 }, (_, at) => ({
  from: `/r${at}`,
  to: `service-${at}`,
  weight: 10,
}));
const largeValue = { owner: 'checkout', routes };

async function addValues({ client }: Company): Promise<void> {
  const create = (path: string, text: string) =>
    client.create(path, Buffer.from(text), openAcl, 'persistent');
  const lines = Array.from(
    { length: 60 },
    (_, at) => `setting${at}: jdbc:mysql://db-${at}.mall.internal:3306/mall\n`,
  );
  await create(documents, '');
  for (const name of steps.documentNames)
    await create(`${documents}/${name}`, `# ${name}\n${lines.join('')}`);
  await create(largePath, JSON.stringify(largeValue));
}

async function typeInEditor(page: Page, url: string): Promise<number> {
  await page.goto(url + pagePaths.tree(cluster, largePath));
  await page.getByRole('button', { name: /^Load/ }).click();
  return steps.keystrokes(page, valueText(page, largePath).getByText('checkout'));
}

async function typeInTextArea(page: Page): Promise<number> {
  await page.goto('data:text/html,<textarea rows=40 cols=100 spellcheck=false></textarea>');
  const area = page.getByRole('textbox');
  const text = JSON.stringify(largeValue, null, 2);
  await area.evaluate((element: HTMLTextAreaElement, all) => void (element.value = all), text);
  return steps.keystrokes(page, area);
}

/** The floor of a start: Node until it has listened. */
async function bareStartMs(): Promise<number> {
  const began = performance.now();
  const script = `const server = http.createServer().listen(0, '127.0.0.1', () => server.close())`;
  await once(spawn(process.execPath, ['-e', script]), 'exit');
  return performance.now() - began;
}

type Row = readonly [what: string, measured: number, floor: number];

async function measure(browser: Browser, company: Company, checkout?: string): Promise<Row[]> {
  const run = <Result>(work: (page: Page) => Promise<Result>) => inPage(browser, work);
  const began = performance.now();
  const config = `clusters: [{ id: ${cluster}, connect: '${company.member.address}' }]`;
  const { url, stop } = await startConsole({ config, checkout });
  try {
    const startMs = await run((page) =>
      loadMs(page, url, steps.overviewSign).then(() => performance.now() - began),
    );
    const menus: Figures = {};
    for (const target of Object.keys(steps.menuTargets) as (keyof typeof steps.menuTargets)[]) {
      const times: number[] = [];
      while (times.length < 3) times.push(await run((page) => steps.menu(page, url, target)));
      menus[target] = median(times);
    }
    const click = await run((page) => steps.clicks(page, url));
    const bare = await run((page) => steps.bareClicks(page, url, 0));
    const far = await run((page) => steps.bareClicks(page, url, roundTripMs));
    const bareLoad = await run((page) => steps.openBarePage(page, url, true));
    const link = await run((page) => steps.links(page, url, 0));
    const farLink = await run((page) => steps.links(page, url, roundTripMs));
    return [
      ['click until the value', click.ms, bare.ms],
      ['arrow key until the value', (await run((page) => steps.arrows(page, url, false))).ms, bare.ms],
      ["the page's work for a click", click.workMs, bare.workMs],
      ['requests for a click (a count)', click.requests, bare.requests],
      [
        `arrow key until a value of 3 kB, ${vpn}`,
        (await run((page) => steps.arrows(page, url, true))).ms,
        far.ms,
      ],
      [`click on its hovered row, ${vpn}`, (await run((page) => steps.hoveredClicks(page, url))).ms, far.ms],
      [
        `click on a folder until its values, ${vpn}`,
        (await run((page) => steps.folderClicks(page, url))).ms,
        far.ms,
      ],
      ['link to a znode, empty cache', link[0], bareLoad],
      ['link to a znode, later', link[1], bareLoad],
      [`link to a znode, empty cache, ${vpn}`, farLink[0], bareLoad + 2 * roundTripMs],
      [`link to a znode, later, ${vpn}`, farLink[1], bareLoad + 2 * roundTripMs],
      ...Object.entries(menus).map(([target, ms]): Row => [`menu to ${target}, first time`, ms, bare.ms]),
      ['start until the Overview shows', startMs, (await bareStartMs()) + bareLoad],
      [
        "the page's work for a key in 1 MB",
        await run((page) => typeInEditor(page, url)),
        await run(typeInTextArea),
      ],
    ];
  } finally {
    await stop();
  }
}

/** Returns a Markdown table. `baseline` is a built checkout. */
export async function benchFeel(baseline?: string): Promise<string> {
  const company = await startCompany();
  const browser = await launchBrowser();
  try {
    await addValues(company);
    const before = baseline === undefined ? null : await measure(browser, company, baseline);
    const rows = await measure(browser, company);
    const text = (value: number): string =>
      value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 1 : 0 });
    return [
      ['ms', 'measured', 'floor', ...(before ? ['baseline'] : [])],
      ['---', '---:', '---:', ...(before ? ['---:'] : [])],
      ...rows.map(([what, ...values], index) => [
        what,
        ...[...values, ...(before ? [before[index]![1]] : [])].map(text),
      ]),
    ]
      .map((cells) => `| ${cells.join(' | ')} |`)
      .join('\n');
  } finally {
    await browser.close();
    await company.stop();
  }
}
