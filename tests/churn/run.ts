// `npm run churn`: see cli.ts for its options.
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/churn/cli.ts');
