// npm's scripts preload this file, because an old Node cannot load their TypeScript and would not say why.
import { nodeFault } from './node-version.mjs';

const fault = nodeFault(process.versions.node);
if (fault) {
  process.stderr.write(fault + '\n');
  process.exit(1);
}
