// `npm run release -- VERSION` (CONTRIBUTING.md).
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/releases/release.ts');
