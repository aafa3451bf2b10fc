// `npm run release -- VERSION` (CONTRIBUTING.md).
import { runBundled } from '../support/run-bundled.mjs';

await runBundled('tests/releases/release.ts');
