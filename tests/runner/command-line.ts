// The checks that every test command makes before it runs anything. It loads no package, because they may not be installed yet.
import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { root } from '../support/project-files.ts';

export function refuse(message: string, code = 1): never {
  console.error(message);
  process.exit(code);
}

/** Returns the flags that are set, and the filters. */
export function readCommandLine(
  usage: string,
  flags: readonly string[] = [],
): { flags: Record<string, unknown>; filters: string[] } {
  const options = Object.fromEntries(flags.map((name) => [name, { type: 'boolean' }]));
  let parsed;
  try {
    parsed = parseArgs({
      options: { ...options, help: { type: 'boolean', short: 'h' } },
      allowPositionals: true,
    });
  } catch (error) {
    const vitest = "For Vitest's own options, run: npx vitest run FILE -t NAME";
    refuse(`${(error as Error).message.split('. ')[0]}. See --help. ${vitest}`, 2);
  }
  if (parsed.values.help) {
    console.log(usage);
    process.exit(0);
  }
  if (!existsSync(`${root}/node_modules/vitest`)) refuse('The npm packages are not installed. Run: npm ci');
  return { flags: parsed.values, filters: parsed.positionals };
}
