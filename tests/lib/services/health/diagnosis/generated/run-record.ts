// Records the answers of real members: see record.ts.
import { runBundled } from '../../../../../support/run-bundled.ts';

await runBundled('tests/lib/services/health/diagnosis/generated/record.ts');
