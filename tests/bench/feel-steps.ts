import type { Browser, Locator, Page } from 'playwright-core';
import { apiUrl } from '@/lib/queries/api';
import { pagePaths } from '@/lib/queries/paths';
import { openPage } from '../support/browser';
import { loadMs, pressMs, toolsOf, type Sign } from '../support/page-timing';
import { median } from './median';

/** The actions of the figure `feel`, on the company's tree. Each returns medians. */

export const cluster = 'mall';
export const settings = '/config/mall-order';
/** Its values are too long to come with their rows. */
export const documents = '/config/documents';
export const documentNames = Array.from({ length: 12 }, (_, index) => `service-${index + 10}.yml`);
export const largePath = '/config/routes.json';
export const roundTripMs = 150;

const keys = [
  'feature.newCheckout',
  'logging.level.root',
  'notice.text',
  'server.port',
  'spring.datasource.hikari.maximum-pool-size',
  'spring.datasource.password',
  'spring.datasource.url',
  'spring.datasource.username',
];
/** A user looks at each answer. What the page does meanwhile counts as its work. */
const lookMs = 1_000;
/** The pointer reaches a target this long before the click. */
const aimMs = 350;

const valueOf = (path: string): Sign => ({ selector: `[role=textbox][aria-label="Value of ${path}"]` });
const rowOf = (page: Page, name: string): Locator =>
  page.getByRole('treeitem').filter({ hasText: name }).first();

/** Finds the target beforehand, because that would count as the page's work. */
async function centreOf(target: Locator): Promise<[number, number]> {
  const { x, y, width, height } = (await target.boundingBox())!;
  return [x + width / 2, y + height / 2];
}

export async function inPage<Result>(
  browser: Browser,
  work: (page: Page) => Promise<Result>,
): Promise<Result> {
  const { page, close } = await openPage(browser, { reducedMotion: 'no-preference' });
  return work(page).finally(close);
}

async function openZnode(page: Page, url: string, path: string, sign = valueOf(path)): Promise<void> {
  await loadMs(page, url + pagePaths.tree(cluster, path), sign);
  await page.waitForTimeout(3 * lookMs);
}

export interface Presses {
  readonly ms: number;
  readonly workMs: number;
  /** Without the polls, which a page sends at rest too. */
  readonly requests: number;
}

type Step = readonly [press: () => Promise<unknown>, sign: Sign, aim?: () => Promise<unknown>];

async function timeAll(page: Page, steps: readonly Step[], roundTrip = 0): Promise<Presses> {
  const { workMs, setRoundTrip } = await toolsOf(page);
  await setRoundTrip(roundTrip);
  let requests = 0;
  page.on('request', (request) => void (requests += /\/(clusters\?|recorder$)/.test(request.url()) ? 0 : 1));
  const times = [] as number[];
  const before = await workMs();
  for (const [press, sign, aim] of steps) {
    await aim?.();
    times.push(await pressMs(page, press, sign));
    await page.waitForTimeout(lookMs);
  }
  return {
    ms: median(times),
    workMs: ((await workMs()) - before) / steps.length,
    requests: requests / steps.length,
  };
}

const aimAt = (page: Page, at: [number, number]) => () =>
  page.mouse.move(...at).then(() => page.waitForTimeout(aimMs));

export async function clicks(page: Page, url: string): Promise<Presses> {
  await openZnode(page, url, `${settings}/${keys[0]}`);
  const steps: Step[] = [];
  for (const key of keys.slice(1)) {
    const at = await centreOf(rowOf(page, key));
    steps.push([() => page.mouse.click(...at), valueOf(`${settings}/${key}`)]);
  }
  return timeAll(page, steps);
}

export async function arrows(page: Page, url: string, isLong: boolean): Promise<Presses> {
  const [first, ...paths] = (isLong ? documentNames.slice(0, 8) : keys).map(
    (name) => `${isLong ? documents : settings}/${name}`,
  );
  await openZnode(page, url, first!);
  await page.getByRole('tree').focus();
  const steps = paths.map((path): Step => [() => page.keyboard.press('ArrowDown'), valueOf(path)]);
  return timeAll(page, steps, isLong ? roundTripMs : 0);
}

/** Every second row, so that none is the cursor's neighbour. */
export async function hoveredClicks(page: Page, url: string): Promise<Presses> {
  await openZnode(page, url, `${documents}/${documentNames[0]}`);
  const steps: Step[] = [];
  for (const name of documentNames.filter((_, index) => index > 0 && index % 2 === 0)) {
    const at = await centreOf(rowOf(page, name));
    steps.push([() => page.mouse.click(...at), valueOf(`${documents}/${name}`), aimAt(page, at)]);
  }
  return timeAll(page, steps, roundTripMs);
}

/** From the bottom up, so that an opened folder moves no later one. None is hovered first, or the cursor's neighbour. */
export async function folderClicks(page: Page, url: string): Promise<Presses> {
  await openZnode(page, url, largePath, { selector: `section[aria-label="${largePath}"] [role=tab]` });
  const steps: Step[] = [];
  for (const name of ['user', 'pay', 'order', 'logistics', 'item'].map((module) => `mall-${module}`)) {
    const at = await centreOf(rowOf(page, name));
    const sign = { selector: `section[aria-label="/config/${name}"]`, text: 'redis.mall.internal' };
    steps.push([() => page.mouse.click(...at), sign]);
  }
  return timeAll(page, steps, roundTripMs);
}

const linked = `${settings}/${keys[0]}`;

/** The first time has an empty cache. */
export async function links(
  page: Page,
  url: string,
  roundTrip: number,
): Promise<[first: number, later: number]> {
  await (await toolsOf(page)).setRoundTrip(roundTrip);
  const times: number[] = [];
  for (let round = 0; round < 4; round += 1) {
    times.push(await loadMs(page, url + pagePaths.tree(cluster, linked), valueOf(linked)));
    await page.waitForTimeout(2 * lookMs);
    await page.goto('about:blank');
  }
  return [times[0]!, median(times.slice(1))];
}

export const overviewSign: Sign = { selector: 'main', text: 'Connections' };
export const menuTargets = {
  Tree: { selector: '[role=treeitem]', text: 'zookeeper' },
  Metrics: { selector: 'main section h3', text: 'Outstanding' },
  'Metrics, with its lines': { selector: 'main:has(section h3) svg.recharts-surface' },
} as const satisfies Record<string, Sign>;

export async function menu(page: Page, url: string, target: keyof typeof menuTargets): Promise<number> {
  await loadMs(page, url + pagePaths.watches(cluster), { selector: 'main h1' });
  await page.waitForTimeout(2 * lookMs);
  const link = page.getByRole('navigation').getByRole('link', { name: target.split(',')[0] });
  const at = await centreOf(link.first());
  await aimAt(page, at)();
  return pressMs(page, () => page.mouse.click(...at), menuTargets[target]);
}

/** Returns the page's work for each key. */
export async function keystrokes(page: Page, field: Locator): Promise<number> {
  const text = 'abcdefghij'.repeat(3);
  await field.click();
  await page.waitForTimeout(2 * lookMs);
  await page.keyboard.type('x');
  await page.waitForTimeout(2 * lookMs);
  const { workMs } = await toolsOf(page);
  const before = await workMs();
  await page.keyboard.type(text, { delay: 100 });
  return ((await workMs()) - before) / text.length;
}

/** The floor: a page without a framework, which requests the znode's route and prints the answer. */
export async function openBarePage(page: Page, url: string, isLoad: boolean): Promise<number> {
  const route = apiUrl('GET clusters/[cluster]/node', { cluster, query: { path: linked } });
  const read = `async () => { main.textContent = ''; main.textContent = await (await fetch('${route}')).text(); }`;
  const script = isLoad ? `(${read})()` : `addEventListener('pointerdown', ${read})`;
  const body = `<main id="main" style="height: 100vh"></main><script>${script}</script>`;
  await page.route('**/floor', (request) => request.fulfill({ contentType: 'text/html', body }), {
    times: 1,
  });
  return loadMs(page, `${url}/floor`, { selector: 'main', text: isLoad ? linked : '' });
}

export async function bareClicks(page: Page, url: string, roundTrip: number): Promise<Presses> {
  await openBarePage(page, url, false);
  const clear = () => page.evaluate(() => document.querySelector('main')!.replaceChildren());
  const step: Step = [() => page.mouse.click(100, 100), { selector: 'main', text: linked }, clear];
  return timeAll(
    page,
    keys.slice(1).map(() => step),
    roundTrip,
  );
}
