import { parse as parseLoosely } from 'jsonc-parser';
import type { ParsedImport } from '../imported';
import { parseNavigator } from './navigator';
import { parseMigrator } from './nifi';
import { parseZkShell } from './zk-shell';
import { parseZoocreeper } from './zoocreeper';

/** JSON by programs that back up znodes. */

/** A session's id has more digits than a number keeps. Within a text, a quote has a backslash in front. */
const owner = /"ephemeralOwner"\s*:\s*(-?\d+)/g;

function withWholeOwners(value: object, text: string): object {
  const whole = text.replace(owner, '"ephemeralOwner":"$1"');
  if (whole === text) return value;
  try {
    return JSON.parse(whole) as object;
  } catch {
    return parseLoosely(whole, [], { allowTrailingComma: true }) as object;
  }
}

/** Null for JSON of other kinds. `text` is what `value` was read from. */
export async function parseSaved(value: object, text: string): Promise<ParsedImport | null> {
  const saved = withWholeOwners(value, text);
  if (Array.isArray(saved)) return (await parseNavigator(saved)) ?? parseMigrator(saved);
  // The first releases of ZooNavigator wrote one tree without a list around it.
  if ('h' in saved && 't' in saved) return parseNavigator([saved]);
  return (await parseZkShell(saved)) ?? parseZoocreeper(saved);
}
