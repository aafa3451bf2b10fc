import { checkIntegrity, type IntegrityResult } from './integrity';

/** The process that checks the databases named in its arguments. It sends their results in one message, and exits. */

const parent = process.ppid;
const results: IntegrityResult[] = [];
for (const file of process.argv.slice(2)) {
  if (process.ppid !== parent) break;
  const began = performance.now();
  results.push({ file, integrity: checkIntegrity(file), ms: performance.now() - began });
}
process.send?.(results, () => process.exit());
