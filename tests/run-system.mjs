// `npm run test:system`: the tests that need other programs, root or a network (docs/develop/testing.md).
import { runTier } from './runner/tier-with-needs.mjs';

await runTier('system', {
  about: "Runs the tests that need browsers, Apache's servers, real clients and other programs.",
  projects: 'process, interop, e2e, install, lenses, field',
  paths: 'e2e/tree or kerberos',
});
