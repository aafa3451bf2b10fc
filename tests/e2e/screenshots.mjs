// `npm run screenshots -- FOLDER [PATTERN]`: captures every page, healthy and with problems, in light and dark mode, at
// 390 px and in Chinese.
import { runBundled } from '../support/run-bundled.mjs';

await runBundled('tests/e2e/screenshots.ts');
