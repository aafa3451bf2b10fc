// `npm run aged`: see cli.ts for its options.
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/aged/cli.ts');
