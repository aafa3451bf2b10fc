// `npm run example -- NAME`: see lib/recipes/examples/main.ts for its options.
import { buildBundles } from './build.ts';

await buildBundles();
await import(new URL('../../dist/recipes/examples.js', import.meta.url).href);
