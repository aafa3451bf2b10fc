import { parse as parseLoosely } from 'jsonc-parser';
import type { ParsedImport } from '../imported';
import { parseNavigator } from './navigator';
import { parseMigrator } from './nifi';
import { parseZkShell } from './zk-shell';
import { parseZoocreeper } from './zoocreeper';

/** A session id has too many digits for a number. This cannot match inside a string, where quotes are escaped. */
const owner = /"ephemeralOwner"\s*:\s*(-?\d+)/g;

function withExactOwners(value: object, text: string): object {
  const whole = text.replace(owner, '"ephemeralOwner":"$1"');
  if (whole === text) return value;
  try {
    return JSON.parse(whole) as object;
  } catch {
    return parseLoosely(whole, [], { allowTrailingComma: true }) as object;
  }
}

/** Returns null for other JSON. `value` was parsed from `text`. */
export async function parseSaved(value: object, text: string): Promise<ParsedImport | null> {
  const saved = withExactOwners(value, text);
  if (Array.isArray(saved)) return (await parseNavigator(saved)) ?? parseMigrator(saved);
  // The first releases of ZooNavigator wrote one tree without a list around it.
  if ('h' in saved && 't' in saved) return parseNavigator([saved]);
  return (await parseZkShell(saved)) ?? parseZoocreeper(saved);
}
