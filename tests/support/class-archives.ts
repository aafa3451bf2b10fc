import { runBundled } from './run-bundled.ts';

await runBundled('tests/support/class-archives-main.ts');
