// `npm run bench`: see main.ts for its parts and options.
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/bench/main.ts');
