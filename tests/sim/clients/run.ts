// `npm run sim:clients`: see cli.ts for its options.
import { runBundled } from '../../support/run-bundled.ts';
import { withBug } from './bugs.ts';

const args = process.argv.slice(2);
const at = args.indexOf('--bug');
const plugins = at < 0 ? [] : [withBug(args.splice(at, 2)[1] ?? '')];
await runBundled('tests/sim/clients/cli.ts', { args, plugins });
