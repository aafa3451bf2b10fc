// `npm run stage`: see cli.ts for its options and actions.
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/stage/cli.ts');
// Ctrl-C reaches the stage too. This process waits until the stage has cleaned up.
process.on('SIGINT', () => undefined);
