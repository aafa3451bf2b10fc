// `npm run screenshots -- FOLDER [PATTERN]`: captures every page, with the sample and with a company's tree, in light and
// dark mode, at 1920 and 390 px, and in Chinese. `--stage SCALE` captures the production stage instead.
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/e2e/screenshots.ts');
