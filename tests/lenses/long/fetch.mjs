// Fetches the systems before their tests start, because the tests' network has only loopback.
import { classPathOf, releases } from './archives.mjs';

for (const release of Object.keys(releases)) await classPathOf(release);
