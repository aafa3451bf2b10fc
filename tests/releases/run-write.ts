// `node tests/releases/run-write.ts RELEASE [BUILT_CHECKOUT]`: stores the data folder of a release as a fixture (docs/develop/testing.md).
import { runBundled } from '../support/run-bundled.ts';

await runBundled('tests/releases/write.ts');
