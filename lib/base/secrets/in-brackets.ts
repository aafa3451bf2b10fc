import { roleInPair, within, type Scope } from './names';
import { nextIndex, Pair, trimmed, type Range, type Scan } from './scan';

/** Finds secrets in JSON, also if it is cut off or inside another text, and in its relatives: HOCON and YAML's brackets. */

interface Collection {
  readonly scope: Scope;
  readonly isList: boolean;
  pair?: Pair;
}

const tokenPattern = /"([^"\\\r\n]*(?:\\.[^"\\\r\n]*)*)"?|'([^'\r\n]*)'?|[{}[\],\n]|[^\s{}[\],:="]+/g;
const afterKey = /\s*[:=]|[ \t]*\{/y;
const bareEnd = /[,}\]\r\n]/g;
const option = /^--?[\w.-]+$/;

export function findInBrackets(scan: Scan): void {
  const { text } = scan;
  const tokens = new RegExp(tokenPattern);
  const open: Collection[] = [];
  let key: string | null = null;
  let previous = '';
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    const { 0: whole, index } = token;
    const quoted = token[1] ?? token[2];
    const collection = open.at(-1);
    const outer = collection?.scope ?? scan.scope;
    if (whole === '\n' && collection !== undefined) continue;
    if (whole === '{' || whole === '[') {
      open.push({ scope: key === null ? outer : within(outer, key), isList: whole === '[' });
    } else if (whole === '}' || whole === ']') open.pop();
    else if (whole !== ',' && whole !== '\n') {
      const from = quoted === undefined ? index : index + 1;
      let range: Range = { from, to: from + (quoted ?? whole).length };
      afterKey.lastIndex = tokens.lastIndex;
      if (collection === undefined || (key === null && !collection.isList)) {
        // Outside of brackets, a key matters only as the name of the next ones.
        if (quoted !== undefined) scan.descend(outer, range, 'backslashes');
        key = afterKey.test(text) ? (quoted ?? whole) : null;
        continue;
      }
      if (quoted === undefined) {
        tokens.lastIndex = nextIndex(text, bareEnd, index);
        range = trimmed(text, { from, to: tokens.lastIndex });
      }
      // The arguments of a command: `["--password", "x"]`.
      const name = key ?? (option.test(previous) ? previous : null);
      readValue(scan, collection, name, range, quoted !== undefined);
      previous = quoted ?? whole;
    }
    key = null;
  }
}

function readValue(
  scan: Scan,
  collection: Collection,
  key: string | null,
  range: Range,
  isQuoted: boolean,
): void {
  const scope = key === null ? collection.scope : within(collection.scope, key);
  if (scan.judge(scope, range)) return;
  if (isQuoted) scan.descend(scope, range, 'backslashes');
  const role = key === null ? null : roleInPair(key);
  if (role === null) return;
  collection.pair ??= new Pair(scan, collection.scope);
  if (role === 'name') collection.pair.setName(scan.text.slice(range.from, range.to));
  else collection.pair.setValue(() => range);
}
