import type { Browser, Page } from 'playwright-core';
import type { RunningConsole } from '../support/console';
import { samplePath } from '@/lib/api/znodes';
import { openPage } from '../support/browser';
import { beginEdit, loadSample, pageNames, pageUrl } from '../e2e/pages';
import type { Line } from './console-line';
import type { PageName } from '@/components/layout/pages';

/** Measures each page's compressed JavaScript: on first load, and the extra amount after a visit to the overview. */

const firstLoadKb = 250;
const furtherKb = 100;
const layoutShiftMax = 0.05;
const atRestMs = 1_000;

/** Selectors that match only after the page's largest component has rendered. */
const drawn: Partial<Record<PageName, string>> = {
  // Its charts load after its first reply, which takes a new console longer than the time at rest.
  overview: 'svg.recharts-surface',
  tree: '[role=textbox][aria-multiline]',
  metrics: 'svg.recharts-surface',
};

/** User actions that load more code: editing loads the editor and the value's language support. */
const begins: Partial<Record<PageName, (page: Page) => Promise<void>>> = {
  tree: (page) => beginEdit(page, samplePath),
};

interface Scripts {
  /** Transferred bytes by URL, for scripts requested before the page's `load` event. */
  readonly first: ReadonlyMap<string, number>;
  /** The same, plus the scripts loaded until the page was idle: lists, charts. */
  readonly all: ReadonlyMap<string, number>;
  /** The extra scripts loaded by the user action. */
  readonly begun: ReadonlyMap<string, number>;
  /** The sum of all layout shifts until the page was idle. */
  readonly shift: number;
}

const layoutShiftOf = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: 'layout-shift', buffered: true });
    const shifts = observer.takeRecords() as unknown as { value: number }[];
    return shifts.reduce((sum, { value }) => sum + value, 0);
  });

/** Counts response bodies only. The headers (about 900 bytes each, including the security policy) are not JavaScript. */
async function scriptsOf(
  browser: Browser,
  url: string,
  drawn: string,
  begin: (page: Page) => Promise<void> = () => Promise.resolve(),
): Promise<Scripts> {
  const { page, close } = await openPage(browser, { reducedMotion: 'no-preference' });
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  const urls = new Map<string, string>();
  const bytes = new Map<string, number>();
  const early = new Set<string>();
  let loaded = false;
  session.on('Network.requestWillBeSent', (event) => {
    if (event.type !== 'Script') return;
    urls.set(event.requestId, event.request.url);
    if (!loaded) early.add(event.request.url);
  });
  session.on('Network.dataReceived', (event) => {
    const script = urls.get(event.requestId);
    if (script !== undefined) bytes.set(script, (bytes.get(script) ?? 0) + event.encodedDataLength);
  });
  page.once('load', () => {
    loaded = true;
  });
  await page.goto(url, { waitUntil: 'load' });
  await page.locator(drawn).first().waitFor();
  await page.waitForTimeout(atRestMs);
  const all = new Map(bytes);
  const shift = await layoutShiftOf(page);
  await begin(page);
  await page.waitForTimeout(atRestMs);
  await close();
  return {
    first: new Map([...all].filter(([script]) => early.has(script))),
    all,
    shift,
    begun: new Map([...bytes].filter(([script]) => !all.has(script))),
  };
}

const kbOf = (bytes: Iterable<number>): number => [...bytes].reduce((sum, each) => sum + each, 0) / 1000;

function furtherLine(what: string, kb: number): Line {
  return { what, value: `${kb.toFixed(0)} kB`, limit: `${furtherKb} kB`, good: kb <= furtherKb };
}

export async function benchScripts(
  browser: Browser,
  console: RunningConsole,
  cluster: string,
): Promise<Line[]> {
  const first: Line[] = [];
  const further: Line[] = [];
  let known: ReadonlyMap<string, number> = new Map();
  await loadSample(console.url, cluster);
  for (const name of pageNames) {
    const url = pageUrl(console.url, cluster, name);
    const scripts = await scriptsOf(browser, url, drawn[name] ?? 'main', begins[name]);
    if (name === 'overview') known = scripts.all;
    const kb = kbOf(scripts.first.values());
    first.push({
      what: `first load of ${name}: compressed JavaScript`,
      value: `${kb.toFixed(0)} kB`,
      limit: `${firstLoadKb} kB`,
      good: kb <= firstLoadKb,
    });
    further.push({
      what: `layout shift of ${name}`,
      value: scripts.shift.toFixed(3),
      limit: String(layoutShiftMax),
      good: scripts.shift < layoutShiftMax,
    });
    if (name === 'overview') continue;
    const more = kbOf([...scripts.all].filter(([url]) => !known.has(url)).map(([, bytes]) => bytes));
    further.push(
      furtherLine(`${name} after the overview: further JavaScript, with what it loads at rest`, more),
    );
    if (begins[name] === undefined) continue;
    further.push(
      furtherLine(`${name}: what beginning to edit its JSON value adds`, kbOf(scripts.begun.values())),
    );
  }
  return [...first, ...further];
}
