// `npm run test:long`: the slow tests that CI does not run (docs/develop/testing.md).
import { runTier } from './runner/tier-with-needs.mjs';

await runTier('long', {
  about:
    'Runs the image, installation from git, more seeds, the other rows of matrices, and all real systems under their lenses.',
  projects: 'install, sim-more, process, interop, e2e, field, lenses',
  paths: 'install/image or kafka',
});
