import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { launchBrowser } from '../support/browser';
import { shootBundled } from './screenshots/bundled';
import { Camera } from './screenshots/camera';
import { shootCompany } from './screenshots/company';
import { shootProduction } from './screenshots/production';

/**
 * Takes screenshots of every page. `PAGE-VARIANT.png` shows the bundled ensemble, `PAGE-VARIANT-trouble.png` the same with
 * problems, and `company-PAGE-VARIANT.png` a company's tree on Apache's server. A second argument is a regular expression
 * that selects among these names. `--stage SCALE` takes `operator-PAGE-VARIANT.png` and `team-PAGE-VARIANT.png` of the
 * production stage instead.
 */
const { values, positionals } = parseArgs({ options: { stage: { type: 'string' } }, allowPositionals: true });
const folder = path.resolve(positionals[0] ?? 'tests/.tmp/screenshots');
await mkdir(folder, { recursive: true });
const browser = await launchBrowser();
try {
  const camera = new Camera(browser, folder, new RegExp(positionals[1] ?? ''));
  if (values.stage === undefined) {
    await shootCompany(camera);
    await shootBundled(camera);
  } else await shootProduction(camera, Number(values.stage));
  console.log(folder);
} finally {
  await browser.close();
}
