// `npm run aged`: see cli.ts for its options.
import { runBundled } from '../support/run-bundled.mjs';

await runBundled('tests/aged/cli.ts');
