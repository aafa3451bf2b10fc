// `npm run sim`: see cli.ts for its options.
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/sim/cli.ts');
