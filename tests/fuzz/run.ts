// `npm run fuzz`: see cli.ts for its options.
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/fuzz/cli.ts');
