import { shellWord } from '@/lib/base/shell-line';
import type { LocalizedText } from '@/lib/base/localized-text';
import { isDescendant, pathNames, relativePath } from '@/lib/protocol/path';

/** What a command needs in order to work, by name, and whether the znodes show it. Null means unknown. */
export type Preconditions = Readonly<Record<string, boolean | null>>;

/** For a command that works in every state in which its finding or warning appears. */
export const always: Preconditions = {};

/** A command of the system itself, which a lens suggests and users copy. */
export interface Command {
  readonly line: string;
  /** Which data it can destroy, and when, or null if it is safe. This warning is shown before the command. */
  readonly dataLoss: LocalizedText | null;
  /** `readReport` removes the command unless all of these are true. */
  readonly needs: Preconditions;
}

export const harmless = (line: string, needs: Preconditions): Command => ({ line, dataLoss: null, needs });
export const destructive = (line: string, dataLoss: LocalizedText, needs: Preconditions): Command => ({
  line,
  dataLoss,
  needs,
});

export const canWork = ({ needs }: Command): boolean => Object.values(needs).every((isMet) => isMet === true);

/** Returns the names of a path below `parent`. Returns none if one has other characters than the systems allow in names. */
export function namesBelow(parent: string, path: string): string[] {
  const names = isDescendant(path, parent) ? pathNames(relativePath(parent, path)) : [];
  return names.every((name) => /^\w[\w.-]{0,248}$/.test(name)) ? names : [];
}

/** Builds a shell command. Names from znodes are untrusted, so each value is quoted as one word. */
export const shell = (parts: TemplateStringsArray, ...values: readonly (string | number)[]): string =>
  String.raw({ raw: parts }, ...values.map((value) => shellWord(String(value))));
