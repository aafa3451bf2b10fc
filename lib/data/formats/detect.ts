import { isJson, withoutJsonExtras } from './json-text';

/** Decides the format of a text, for the editor, the search, comparisons and previews. The text need not be valid. Pure. */

/** `keyValue` has lines such as `name=value`, which could be Java's properties or a `.env` file. */
export type Format = 'json' | 'yaml' | 'xml' | 'properties' | 'env' | 'keyValue';

/** The formats that `keyValue` can be. */
export type KeyValueFormat = 'properties' | 'env';

/** The znode's name decides between formats that look alike. */
export function formatOf(text: string, path = ''): Format | null {
  const body = text.trim();
  if (body.startsWith('<'))
    return /^<(?:\?xml|!DOCTYPE|!--|[\p{L}_])/u.test(body) && body.endsWith('>') ? 'xml' : null;
  if (looksLikeJson(body)) return 'json';
  const named = /\.properties$/i.test(path) ? 'properties' : /\.env(?:\.[\w-]+)?$/i.test(path) ? 'env' : null;
  if (looksLikeYaml(body)) return named === 'properties' ? named : 'yaml';
  const format = formatOfEntries(body);
  // These look like properties, but have other escapes.
  if (format === 'properties' && /\.(?:toml|ini|cnf|sh)$/i.test(path)) return 'keyValue';
  return format && (named ?? format);
}

function looksLikeJson(body: string): boolean {
  if (/^[[{][\s[{]*"/.test(body)) return true;
  return body.startsWith('"')
    ? isJson(body)
    : /^(?:[[{]|\/[/*])/.test(body) && isJson(withoutJsonExtras(body).text);
}

/** A comment, a directive, the start or end of a document, or its tag, which SnakeYAML writes for a Java class. */
const yamlMarker = /^(?:%[A-Z]+ .*|(?:---|\.\.\.)(?: .*)?|[!&][\w!<]\S*)?\s*(?:#.*)?$/;
const yamlEntry = /^\s*(?:[-?:](?: |$)|(?:"[^"]*"|'[^']*'|[^\s:=#][^:=]*(?::[^\s:=]+)*):(?:\s|$))/;
const yamlContinuation = /^\s+\S|^[\]}]\s*$/;
/** Such as `Note: see the runbook`. */
const sentence = /^(?:[^\s:"'-]+ [^:]*|\p{Lu}\p{Ll}+):/u;

/** Unlike `[INFO] started [main]` or `[::1]`. */
const looksLikeBrackets = (text: string): boolean =>
  /^(?:\[[^]*\]|\{[^]*\})$/.test(text) &&
  (text.includes(': ') || (text.startsWith('[') && text.includes(','))) &&
  !/^\[[^[\]"']*\]./s.test(text);

function looksLikeYaml(body: string): boolean {
  if (/^(?:---(?:\s|$)|%YAML |!![\w.$]+\s+[{[])/.test(body)) return true;
  if (/^[\w.-]+ *=/.test(body) || !/[-?:](?:\s|$)|\[/.test(body)) return false;
  const lines = body.split(/\r\n|\r|\n/).filter((line) => !yamlMarker.test(line));
  const [first = ''] = lines;
  if (/^[[{]/.test(first) && looksLikeBrackets(lines.join(' '))) return true;
  if (lines.length === 1 && sentence.test(first)) return false;
  return yamlEntry.test(first) && lines.every((line) => yamlContinuation.test(line) || yamlEntry.test(line));
}

const key = String.raw`(?:[^\s=:<>{}"?\\]|\\[^\r\n])+`;
const linesInQuotes = String.raw`[ \t]*(?:"[^"\r\n]*[\r\n][^"]*"|'[^'\r\n]*[\r\n][^']*')(?![^\r\n])`;
const continuedLines = String.raw`[^\\\r\n]*(?:\\(?:\r\n|[^]|$)[^\\\r\n]*)*`;
const line = new RegExp(
  String.raw`#[^\r\n]*|(!)[^\r\n]*|(export[ \t]+)?(${key})[ \t\f]*([=:])(?:(${linesInQuotes})|${continuedLines})|(\S)[^\r\n]*`,
  'g',
);
const javaEscape = /\\(?:u[\da-f]{4}|[:=]|[\r\n]|$)/i;
const query = /^[\w.-]+=[^\s?&]*&[\w.-]+=\S*$/;

/** Java accepts any text, so most lines must look like entries. The names of variables have no dots or dashes. */
function formatOfEntries(body: string): KeyValueFormat | 'keyValue' | null {
  if (!/[=\\]/.test(body)) return null;
  let equals = 0;
  let colons = 0;
  let others = 0;
  let isEnv = false;
  let isJava = false;
  for (const [, mark, exported, name, separator, quoted, other] of body.matchAll(line)) {
    if (separator === '=') equals += 1;
    else if (separator === ':') colons += 1;
    else if (other !== undefined) others += 1;
    isEnv ||= (exported ?? quoted) !== undefined;
    isJava ||=
      mark !== undefined || separator === ':' || (name !== undefined && !/^[A-Za-z_]\w*$/.test(name));
  }
  const hasEscapes = javaEscape.test(body);
  const fits = hasEscapes ? equals + colons > others : equals >= Math.max(1, colons, 4 * others);
  if (!fits || query.test(body)) return null;
  if (isEnv && !isJava) return 'env';
  return hasEscapes || (isJava && others === 0) ? 'properties' : 'keyValue';
}
