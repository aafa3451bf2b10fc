// `npm run faults`: see cli.ts for its options.
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/faults/cli.ts');
