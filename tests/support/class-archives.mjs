import { runBundled } from './run-bundled.mjs';

await runBundled('tests/support/class-archives-main.ts');
