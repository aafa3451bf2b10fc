/** The syntax of krb5.conf. It accepts what MIT's or Java's parser accepts. */

export class Krb5ConfError extends Error {
  override readonly name = 'Krb5ConfError';
}

export interface ConfFiles {
  /** Throws if the file does not exist. */
  readText(path: string): string;
  list(folder: string): readonly string[];
}

class Section {
  readonly values = new Map<string, string[]>();
  readonly sections = new Map<string, Section>();
  /** With `*`, later files of `KRB5_CONFIG` add nothing to it. */
  isFinal = false;

  section(name: string): Section {
    return this.sections.getOrInsertComputed(name, () => new Section());
  }

  add(name: string, ...values: string[]): void {
    this.values.set(name, [...(this.values.get(name) ?? []), ...values]);
  }

  merge(later: Section): void {
    if (this.isFinal) return;
    for (const [name, values] of later.values) this.add(name, ...values);
    for (const [name, section] of later.sections) this.section(name).merge(section);
    this.isFinal = later.isFinal;
  }
}
export type { Section };

const includesMax = 10;

/** The file names that `includedir` reads. */
const includedName = /^(?:[\w-]+|[^.].*\.conf)$/;

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', b: '\b' };

function unquote(value: string): string {
  const [, quoted] = /^"((?:[^"\\]|\\.)*)/.exec(value) ?? [];
  if (quoted !== undefined) return quoted.replace(/\\(.)/g, (_, char: string) => escapes[char] ?? char);
  return value.replace(/^'(.*)'$/, '$1');
}

interface Line {
  readonly text: string;
  readonly number: number;
}

/** Drops comments, and moves a brace at the start of a line to the `name =` before it. */
function linesOf(content: string): Line[] {
  const lines: Line[] = [];
  content.split('\n').forEach((whole, index) => {
    let text = whole.trim();
    const last = lines.at(-1);
    if (text.startsWith('{') && last !== undefined && /^[^=]*=$/.test(last.text)) {
      lines[lines.length - 1] = { ...last, text: `${last.text} {` };
      // Java reads a relation after the brace, and MIT ignores all text there.
      text = text.includes('=') ? text.slice(1).trim() : '';
    }
    if (text !== '' && !/^[#;]/.test(text)) lines.push({ text, number: index + 1 });
  });
  return lines;
}

class ProfileParser {
  readonly root = new Section();

  constructor(
    private readonly disk: ConfFiles,
    private readonly files: string[],
  ) {}

  read(path: string, depth: number): void {
    if (depth > includesMax) throw new Krb5ConfError(`${path} is included recursively`);
    let content: string;
    try {
      content = this.disk.readText(path);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EISDIR') return this.readFolder(path, depth);
      throw new Krb5ConfError(`${path} cannot be read: ${(error as Error).message}`);
    }
    this.files.push(path);
    const open: Section[] = [];
    const lines = linesOf(content);
    for (const { text, number } of lines) {
      const [, kind, named] = /^(include|includedir|module)\s+([^\s=].*)$/.exec(text) ?? [];
      let fault: string | null = null;
      if (kind === 'include') this.read(named!, depth + 1);
      else if (kind === 'includedir') this.readFolder(named!, depth);
      // Java skips this line, so it matters only if the file has no settings of its own.
      else if (kind === 'module' && lines.length === 1) fault = 'module is not supported';
      else fault = this.take(text, open);
      if (fault !== null) throw new Krb5ConfError(`${path}: line ${number}: ${fault}`);
    }
  }

  /** `open` are the sections that enclose the line. Returns why the line is invalid, or null. */
  private take(text: string, open: Section[]): string | null {
    const header = /^\[([^\]]*)\](\*?)\s*(?:[#;].*)?$/.exec(text);
    if (header !== null) {
      const section = this.root.section(header[1]!.trim());
      section.isFinal ||= header[2] === '*';
      open.splice(0, open.length, section);
      return null;
    }
    const section = open.at(-1);
    // Text before the first section is a comment.
    if (section === undefined) return null;
    if (text.startsWith('}')) {
      if (open.length === 1) return 'a brace closes nothing';
      section.isFinal ||= text[1] === '*';
      open.pop();
      return null;
    }
    const [, tag, value = ''] = /^([^=]+?)\s*=\s*(.*)$/.exec(text) ?? [];
    if (tag === undefined) return 'name = value is expected';
    const name = tag.replace(/\*.*/, '');
    if (/^\{\s*([#;].*)?$/.test(value)) {
      open.push(section.section(name));
      open.at(-1)!.isFinal ||= name !== tag;
    } else if (value !== '') section.add(name, unquote(value));
    return null;
  }

  private readFolder(named: string, depth: number): void {
    const folder = named.replace(/\/+$/, '');
    let names: readonly string[] = [];
    try {
      names = this.disk.list(folder);
    } catch {
      // A missing folder is ignored.
    }
    for (const name of [...names].sort())
      if (includedName.test(name) && !this.isFolder(`${folder}/${name}`))
        this.read(`${folder}/${name}`, depth + 1);
  }

  private isFolder(path: string): boolean {
    try {
      this.disk.readText(path);
      return false;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'EISDIR';
    }
  }
}

/** Merges the files as for `KRB5_CONFIG`: the values of earlier ones come first. Throws a Krb5ConfError. */
export function readProfile(paths: readonly string[], disk: ConfFiles): { files: string[]; root: Section } {
  const files: string[] = [];
  const root = new Section();
  for (const path of paths) {
    const parser = new ProfileParser(disk, files);
    parser.read(path, 0);
    root.merge(parser.root);
  }
  return { files, root };
}
