// `npm run churn`: see cli.ts for its options.
import { runBundled } from '../support/run-bundled.mjs';

await runBundled('tests/churn/cli.ts');
