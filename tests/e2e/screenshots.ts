import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { launchBrowser } from '../support/browser';
import { shootBundled } from './screenshots/bundled';
import { Camera } from './screenshots/camera';
import { shootCompany } from './screenshots/company';

/**
 * Takes screenshots of every page. `PAGE-VARIANT.png` shows the bundled ensemble, `PAGE-VARIANT-trouble.png` the same with
 * problems, and `company-PAGE-VARIANT.png` a company's tree on Apache's server. A second argument is a regular expression
 * that selects among these names.
 */
const folder = path.resolve(process.argv[2] ?? 'tests/.tmp/screenshots');
await mkdir(folder, { recursive: true });
const browser = await launchBrowser();
try {
  const camera = new Camera(browser, folder, new RegExp(process.argv[3] ?? ''));
  await shootCompany(camera);
  await shootBundled(camera);
  console.log(folder);
} finally {
  await browser.close();
}
