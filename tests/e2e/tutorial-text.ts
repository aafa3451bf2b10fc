import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../support/member';

const files = { en: 'docs/tutorial.md', 'zh-CN': 'docs/tutorial.zh-CN.md' } as const;
export type TutorialLanguage = keyof typeof files;

const read = (language: TutorialLanguage): string => readFileSync(path.join(root, files[language]), 'utf8');
const matches = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, found]) => found!);
const bold = /\*\*(.+?)\*\*/g;

/** The controls, the command and the pictures that the tutorial names. Both languages have their controls in bold, in the same order. */
export class TutorialText {
  private readonly labels = new Map<string, string>();
  /** The English labels and the pictures that have not been asked for. */
  readonly unused: Set<string>;
  /** The arguments of zkCli, as a shell reads them. */
  readonly command: string;
  readonly powerShellCommand: string;

  constructor(language: TutorialLanguage) {
    const text = read(language);
    const english = matches(read('en'), bold);
    const own = matches(text, bold);
    if (own.length !== english.length)
      throw new Error(`${files[language]} has ${own.length} labels instead of ${english.length}`);
    for (const [index, label] of english.entries()) {
      if ((this.labels.get(label) ?? own[index]) !== own[index])
        throw new Error(`"${label}" has two translations`);
      this.labels.set(label, own[index]!);
    }
    this.unused = new Set([
      ...english,
      ...matches(text, new RegExp(`\\(pictures/${language}/(.+?)\\)`, 'g')),
    ]);
    this.command = matches(text, /^server\/bin\/zkCli ([^`]+)/gm)[0]!;
    this.powerShellCommand = matches(text, /^```powershell\n([^]*?)^```/gm)[0]!;
  }

  label(english: string): string {
    const label = this.labels.get(english);
    if (label === undefined) throw new Error(`The tutorial does not name "${english}"`);
    this.unused.delete(english);
    return label;
  }
}
