// `npm test`: every test that needs only Node (docs/develop/testing.md).
import { chooseFiles, readCommandLine } from './runner/command-line.mjs';
import { Run } from './runner/run.mjs';
import { bin, buildStep, commandStep, vitestStep } from './runner/steps.mjs';

const usage = `Usage: npm test -- [FILTER...]
       npm run coverage -- [FILTER...]

Runs every test that needs only Node. A filter is one of:
  a check            build, typecheck, lint, format, deadcode
  a project          unit, sim, api
  a part of a path   such as server/storage

\`npm run coverage\` also writes a report into coverage/. Without a filter, it runs the project unit.`;

const { flags, filters } = readCommandLine(usage, ['coverage']);
// The other projects run the product in child processes, which coverage cannot see.
if (flags.coverage && filters.length === 0) filters.push('unit');
const [typecheck, deadcode, lint, format] = [
  commandStep('typecheck', ['npm', 'run', '--silent', 'typecheck']),
  commandStep('deadcode', [bin('knip')]),
  commandStep('lint', [bin('oxlint')]),
  commandStep('format', [bin('oxfmt'), '--check']),
];
const checks = [buildStep, typecheck, deadcode, lint, format].map(({ name }) => name);
const fileFilters = filters.filter((filter) => !checks.includes(filter));
const files = filters.length > 0 && fileFilters.length === 0 ? [] : await chooseFiles('fast', fileFilters);
const chosen = (...steps) => steps.filter(({ name }) => filters.length === 0 || filters.includes(name));

// Only the API tests need the console. Others run the server's bundles, which take a second to build.
const needsConsole = chosen(buildStep).length > 0 || files.some(({ project }) => project === 'api');
if (!needsConsole && files.length > 0) await (await import('../lib/launch/build.mjs')).buildBundles();

const run = new Run();
// The build generates types, which are checked together with the sources.
await Promise.all([
  run.inTurn([...(needsConsole ? [buildStep] : []), ...chosen(typecheck)]),
  run.inTurn(chosen(lint, format, deadcode)),
]);
if (files.length > 0)
  await run.inTurn([vitestStep('tests', files, { hasCoverage: flags.coverage, rows: '!long' })]);
run.finish();
