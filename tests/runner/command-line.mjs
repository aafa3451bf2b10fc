// The checks that every test command makes before it runs anything. It loads no package, because they may not be installed yet.
import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { nodeFault } from '../../lib/launch/node-version.mjs';
import { root } from '../support/project-files.mjs';

export function refuse(message, code = 1) {
  console.error(message);
  process.exit(code);
}

/** Returns the flags that are set, and the filters. */
export function readCommandLine(usage, flags = []) {
  const fault = nodeFault(process.versions.node);
  if (fault !== null) refuse(fault);
  const options = Object.fromEntries(flags.map((name) => [name, { type: 'boolean' }]));
  let parsed;
  try {
    parsed = parseArgs({
      options: { ...options, help: { type: 'boolean', short: 'h' } },
      allowPositionals: true,
    });
  } catch (error) {
    refuse(`${error.message.split('. ')[0]}.\n\n${usage}`, 2);
  }
  if (parsed.values.help) {
    console.log(usage);
    process.exit(0);
  }
  if (!existsSync(`${root}/node_modules/vitest`)) refuse('The npm packages are not installed. Run: npm ci');
  return { flags: parsed.values, filters: parsed.positionals };
}

export const commands = { fast: 'npm test', system: 'npm run test:system', long: 'npm run test:long' };

/** The tier's files that match any filter; all of them without a filter. A filter that matches none ends the process. */
export async function chooseFiles(tier, filters) {
  const { matches, testFiles } = await import('./files.mjs');
  const all = await testFiles();
  for (const filter of filters) {
    const tiers = all.filter((one) => matches(filter, one)).flatMap((one) => one.tiers);
    if (tiers.includes(tier)) continue;
    const hint = tiers.length === 0 ? 'See --help.' : `Run: ${commands[tiers[0]]} -- ${filter}`;
    refuse(`No test of \`${commands[tier]}\` matches "${filter}". ${hint}`, 2);
  }
  return all.filter(
    (one) =>
      one.tiers.includes(tier) && (filters.length === 0 || filters.some((filter) => matches(filter, one))),
  );
}
