import { isContinued } from '@/lib/base/properties';
import { linesOf } from '../decode';
import { importError, storeInsteadError, type ParsedImport } from '../imported';
import { parseCsv } from './csv';
import { separatorOf } from './csv-columns';
import { parseEnv } from './env';
import { parseProperties } from './properties';
import { unknownFormat } from './unknown';
import { parseYaml } from './yaml';
import { parseZkui } from './zkui';

/**
 * Detects the format of a text file from its non-comment lines, because people use wrong extensions. The file name
 * decides if several formats fit.
 */

type Parser = (text: string) => ParsedImport | Promise<ParsedImport>;

/** In YAML, a space or a line break follows the colon of a key. */
const yamlLine = /^(---|%YAML|- |[^=]+?:(\s|$))/;
const assignment = /^[^\s=:]+\s*=/;
const propertyLine = /^[^\s=:]+\s*[=:]/;
const zkuiLine = /^(-\s*\/|\/[^=]*=[^=]*=)/;
const exported = /^export\s+\w+=/;
const variable = /^(export\s+)?[A-Z_][A-Z0-9_]*=/;
const section = /^\[[A-Za-z][^\]]*\]$/;
const inQuotes = /^[^\s=:]+\s*[=:]\s*(["']).*\1(?:\s+#.*)?$/;

const isYamlNamed = /\.ya?ml$/i;
const isTableNamed = /\.[ct]sv(\.gz)?$/i;
const isPropertiesNamed = /\.properties$/i;
/** Matches `.env`, `.env.local` or `orders.env`. */
const isEnvNamed = /(^|[\\/])\.env(\.[^\\/]*)?$|\.env$/i;

/** Whether a key has an indented block as its value, as in YAML. Java would read two keys. */
function hasNesting(content: readonly string[]): boolean {
  const depthOf = (line: string): number => line.length - line.trimStart().length;
  return content.some((line, index) => {
    const next = content[index + 1];
    if (next === undefined || !/^[^=]*:\s*$/.test(line)) return false;
    return /^\s*- /.test(next) || (depthOf(next) > depthOf(line) && yamlLine.test(next.trim()));
  });
}

/**
 * Parses `key=value` lines when the file name does not give the format. Rejects quoted values, which are ambiguous, and
 * lines without a separator, which could be from a script or a format with braces.
 */
function parsePlain(text: string): ParsedImport {
  let continues = false;
  for (const [index, line] of linesOf(text).entries()) {
    const content = line.trim();
    if (!continues && /^([#!]|$)/.test(content)) continue;
    if (!continues && !propertyLine.test(content) && !section.test(content))
      throw storeInsteadError('it is not of the form key=value', index + 1);
    if (inQuotes.test(content))
      throw storeInsteadError(
        'in .properties the quotes belong to the value, and in .env they do not; give the file one of these names. TOML is not supported',
        index + 1,
      );
    continues = isContinued(line);
  }
  return parseProperties(text);
}

/** `/app/url=a=b` may be a path with its value, or zkui's path, name and value. */
function rejectAmbiguous(): never {
  throw importError(
    'its lines could be zkui entries or paths with values; name the file .txt for zkui, or write “/path: value” into a .yaml file',
  );
}

/** zookeeper-util and zk-batch write `/path::value`, or only the path if there is no value. */
function rejectDump(content: readonly string[], name: string): void {
  const [first = ''] = content;
  if (!first.startsWith('/') || isTableNamed.test(name) || (isYamlNamed.test(name) && yamlLine.test(first)))
    return;
  const separators = content
    .filter((line) => line.startsWith('/'))
    .map((line) => /::|[=,;|\t]|: /.exec(line)?.[0]);
  const valued = separators.filter((one) => one !== undefined);
  if (2 * valued.filter((one) => one === '::').length > valued.length)
    throw storeInsteadError(
      'it is a dump with lines of the form /path::value, which does not say whether its values are Base64, or where they end. Load it with the tool that wrote it, or convert it to CSV with the columns path and value',
    );
}

function parserOf(content: readonly string[], name: string): Parser | null {
  const lines = content.map((line) => line.trim());
  const first = lines[0] ?? '';
  const isAssigned = assignment.test(first) && !yamlLine.test(first);
  if (isEnvNamed.test(name)) return parseEnv;
  if (isYamlNamed.test(name) && !isAssigned) return parseYaml;
  if (lines.some((line) => exported.test(line))) return parseEnv;
  if (isPropertiesNamed.test(name)) {
    if (lines.every((line) => zkuiLine.test(line))) return rejectAmbiguous;
    return hasNesting(content) ? parseYaml : parseProperties;
  }
  if (lines.some((line) => zkuiLine.test(line)) && /^-?\s*\//.test(first)) return parseZkui;
  if (yamlLine.test(first)) return parseYaml;
  if (lines.every((line) => variable.test(line))) return parseEnv;
  return propertyLine.test(first) || section.test(first) ? parsePlain : null;
}

export function parseText(text: string, name: string): ParsedImport | Promise<ParsedImport> {
  const content = linesOf(text).filter((line) => !/^\s*([#!]|$)/.test(line));
  rejectDump(content, name);
  const separator = separatorOf(text);
  if (separator !== null) return parseCsv(text, separator);
  if (content.length === 0) throw importError('it has no settings');
  const parser = parserOf(content, name.replace(/\.gz$/i, ''));
  if (parser === null && isTableNamed.test(name))
    throw storeInsteadError('no row has the titles “path” and “value” for two of its columns');
  if (parser === null) throw unknownFormat('its format is not known');
  return parser(text);
}
