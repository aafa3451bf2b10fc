// Vitest's global setup. Many tests start the server's bundles, which take a second to build.
export { buildBundles as setup } from '../../lib/launch/build.ts';
