import type { Browser, Locator } from 'playwright-core';
import { pagePaths } from '@/lib/queries/paths';
import { openPage } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { mntr } from '../support/four-letter';
import type { Member } from '../support/member';
import type { Line } from './console-line';

/** Measures the Children table of `/many`, which has 100,000 children with the value `x`. */

/** The Stats and values of a few screens. */
const rowReadsMax = 200;

/** Scrolls fast, and counts the frames in which no row covered the middle of the view. */
export function blankFrames(scroller: Locator, rowRole: string): Promise<{ frames: number; blank: number }> {
  return scroller.evaluate(async (element, role) => {
    const box = element.getBoundingClientRect();
    const frames = 180;
    let blank = 0;
    for (let step = 0; step < frames; step += 1) {
      element.scrollTop += step % 60 === 59 ? 200_000 : 600;
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      const hit = document.elementFromPoint(box.left + 40, box.top + box.height / 2);
      if (hit?.closest(`[role="${role}"]`) === null) blank += 1;
    }
    return { frames, blank };
  }, rowRole);
}

export async function benchChildren(
  browser: Browser,
  console: RunningConsole,
  cluster: string,
  member: Member,
): Promise<Line[]> {
  const { page, close } = await openPage(browser, {
    viewport: { width: 1280, height: 720 },
    reducedMotion: 'no-preference',
  });
  await page.goto(`${console.url}${pagePaths.tree(cluster, '/many')}&tab=children`);
  const grid = page.getByRole('grid');
  const value = grid.getByRole('gridcell', { name: 'x', exact: true }).first();
  await page.getByText(/^100,000 of 100,000 shown$/).waitFor();
  await value.waitFor();
  const received = async (): Promise<number> => Number((await mntr(member.port)).get('packets_received'));
  let rowReads = 0;
  page.on('request', (request) => {
    if (!/\/(stats|values)$/.test(request.url())) return;
    const { names, paths } = request.postDataJSON() as { names?: string[]; paths?: string[] };
    rowReads += (names ?? paths ?? []).length;
  });
  const before = await received();
  const began = performance.now();
  const { frames, blank } = await blankFrames(grid, 'row');
  const stopped = performance.now();
  await value.waitFor();
  const shownMs = performance.now() - stopped;
  // The watches of the last screen count too.
  await page.waitForTimeout(1_500);
  const requests = (await received()) - before;
  const seconds = (performance.now() - began) / 1_000;
  await close();
  return [
    {
      what: 'Children table of 100,000 rows: blank frames while scrolling',
      value: `${blank} of ${frames}`,
      limit: '0',
      good: blank === 0,
    },
    {
      what: 'rows read while scrolling past 23,000 rows, with the last screen',
      value: `${rowReads} (all requests upstream: ${requests} in ${seconds.toFixed(1)} s)`,
      limit: String(rowReadsMax),
      good: rowReads <= rowReadsMax,
    },
    {
      what: 'from the end of scrolling to the values',
      value: `${shownMs.toFixed(0)} ms`,
      limit: '1,000 ms',
      good: shownMs <= 1_000,
    },
  ];
}
