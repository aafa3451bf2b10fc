// `npm run replay:record -- COMMIT`: stores a release's answers to the users' scripts (docs/develop/testing.md).
import { runBundled } from '../../support/run-bundled.ts';

await runBundled('tests/releases/replay/record.ts');
