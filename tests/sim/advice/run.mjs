// `npm run sim:advice`: see cli.ts for its options.
import { runBundled } from '../../support/run-bundled.mjs';

await runBundled('tests/sim/advice/cli.ts');
