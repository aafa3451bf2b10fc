// `npm run calm`: see cli.ts for its options.
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/calm/cli.ts');
