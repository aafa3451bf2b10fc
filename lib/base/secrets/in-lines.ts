import { isSecret, noScope, roleInPair, within, type Scope } from './names';
import { closingQuote, nextIndex, Pair, trimmed, type Range, type Scan, type SecretSpan } from './scan';

/** Finds secrets line by line: in properties, `.env`, INI and YAML, and in any text that no parser would accept. */

interface Line extends Range {
  /** The indentation, with the marks of a comment or a list item. `from` is after it. */
  readonly lead: string;
}

interface Block {
  readonly indent: number;
  readonly scope: Scope;
  pair?: { readonly prefix: string; readonly fields: Pair } | undefined;
}

const linePattern = /^([ \t\uFEFF]*(?:(?:-[ \t]+){1,9}|(?:[#!;]+|\/\/)[ \t]*)?)\S.*/gm;
const entryPattern =
  /^(?:(?:export|set) )?(?:"([^"]{1,200})"|'([^']{1,200})'|((?:[^\s=:："'{}<>,?&;]| (?=\p{L})){1,200}))[ \t]*(=>|:=|[=:：])[ \t]*/u;
/** As in redis.conf. Java's properties allow it too. */
const spacedEntry = /^([\w.-]{1,200})[ \t]+(?=\S+$|["'])/;
const section = /^\[{1,2}([\w. -]{1,200})\]{1,2}$/;
/** What follows is nested: by brackets, or after a YAML comment or anchor. */
const opensBrackets = /^(?:[{[]$|\{\s*["']?[\w.-]+["']?: )/;
const opensBlock = /^(?:# |&[a-z_-]+$)/;
const afterQuotes = /^(?:\s*$|[,;]|\s+(?:#|\/\/|[\w.-]+=))/;
const lineEnd = /[\r\n]/g;

function linesOf(text: string): Line[] {
  return Array.from(text.matchAll(linePattern), ({ 0: whole, 1: lead = '', index }) => ({
    lead,
    from: index + lead.length,
    to: index + whole.trimEnd().length,
  }));
}

/** Returns the text between the quotes at `from`, unless they are only a part of the value. */
function quotedAt(text: string, from: number): Range | null {
  const triple = text.slice(from, from + 3);
  if (triple === '"""' || triple === "'''") {
    const end = text.indexOf(triple, from + 3);
    return { from: from + 3, to: end < 0 ? text.length : end };
  }
  const to = text[from] === '"' || text[from] === "'" ? closingQuote(text, from, true) : -1;
  if (to < 0) return null;
  return afterQuotes.test(text.slice(to + 1, nextIndex(text, lineEnd, to))) ? { from: from + 1, to } : null;
}

class LineReader {
  private readonly lines: readonly Line[];
  private readonly entries: SecretSpan[] = [];
  private blocks: Block[];
  /** The lines before this index of the text are parts of a secret. */
  private readUpTo = 0;

  constructor(private readonly scan: Scan) {
    this.lines = linesOf(scan.text);
    this.blocks = [{ indent: -1, scope: scan.scope }];
  }

  read(): SecretSpan[] {
    this.lines.forEach((line, index) => {
      if (line.from >= this.readUpTo) this.readLine(line, index);
    });
    return this.entries;
  }

  private readLine(line: Line, index: number): void {
    const { scan } = this;
    const body = scan.text.slice(line.from, line.to);
    const isComment = /[#!;/]/.test(line.lead);
    const title = line.lead === '' ? section.exec(body)?.[1] : undefined;
    if (title !== undefined) {
      // Shiro and Subversion list users with their passwords.
      this.blocks = [{ indent: -1, scope: within(scan.scope, title === 'users' ? 'passwords' : title) }];
      return;
    }
    const block = isComment ? { indent: -1, scope: scan.scope } : this.blockOf(line);
    const entry = entryPattern.exec(body) ?? (isComment ? null : spacedEntry.exec(body));
    const isMapping = entry?.[4] === ':' && (entry[0] === body || /\s$/.test(entry[0]));
    // An item such as `YWJj==` only looks like an entry.
    if (entry === null || (!isMapping && block.indent >= 0 && block.scope.secrecy !== 'none')) {
      if (block.indent >= 0 && !/^[[\]{}][,;]?$/.test(body))
        scan.judge(block.scope, quotedAt(scan.text, line.from) ?? line);
      return;
    }
    const key = entry[1] ?? entry[2] ?? entry[3]!;
    const scope = within(block.scope, key);
    const rest = body.slice(entry[0].length);
    const value = (): Range => this.valueAt(index, line.from + entry[0].length, isMapping);
    if (opensBrackets.test(rest)) return;
    if (rest === '' || (isMapping && opensBlock.test(rest) && this.hasDeeperLine(index))) {
      if (isMapping && !isComment) this.blocks.push({ indent: line.lead.length, scope });
    } else if (isSecret(scope, rest)) {
      const range = value();
      if (scan.judge(scope, range)) this.readUpTo = range.to;
    } else {
      if (isMapping || entry[4] === '=')
        this.entries.push({ name: scope.name, from: line.from, to: line.to });
      // Java stores `mysql\://` and `password\=` in a properties file.
      if (/\\[:=]/.test(rest))
        scan.descend(noScope, { from: line.to - rest.length, to: line.to }, 'backslashes');
      this.notePair(block, key, rest, value);
    }
  }

  private blockOf({ lead }: Line): Block {
    while (this.blocks.at(-1)!.indent >= lead.length) this.blocks.pop();
    const block = this.blocks.at(-1)!;
    if (lead.includes('-')) block.pair = undefined;
    return block;
  }

  private hasDeeperLine(index: number): boolean {
    return (this.lines[index + 1]?.lead.length ?? 0) > this.lines[index]!.lead.length;
  }

  private notePair(block: Block, key: string, rest: string, value: () => Range): void {
    const role = roleInPair(key);
    if (role === null) return;
    const prefix = key.slice(0, key.lastIndexOf('.') + 1);
    if (block.pair?.prefix !== prefix) block.pair = { prefix, fields: new Pair(this.scan, block.scope) };
    if (role === 'name') return block.pair.fields.setName(rest);
    block.pair.fields.setValue(() => {
      const range = value();
      this.readUpTo = Math.max(this.readUpTo, range.to);
      return range;
    });
  }

  /** A value goes on after a backslash, and in YAML on all deeper lines. */
  private valueAt(index: number, from: number, isMapping: boolean): Range {
    const { lines } = this;
    const { text } = this.scan;
    const quoted = quotedAt(text, from);
    if (quoted !== null) return quoted;
    const indent = lines[index]!.lead.length;
    const isDeeper = ({ lead }: Line): boolean => isMapping && lead.search(/\S|$/) > indent;
    let last = index;
    while (last + 1 < lines.length && (text[lines[last]!.to - 1] === '\\' || isDeeper(lines[last + 1]!)))
      last += 1;
    return trimmed(text, { from, to: lines[last]!.to });
  }
}

/** Returns the other entries, whose values can contain a secret. */
export const findInLines = (scan: Scan): SecretSpan[] => new LineReader(scan).read();
