import { shellWord } from '@/lib/base/shell-line';
import type { Words } from '@/lib/base/words';

/** A command of the system itself, which a lens suggests and people copy. */
export interface Command {
  readonly line: string;
  /** Which data it can destroy, and when. People read this before the command. Null if it can destroy none. */
  readonly dataLoss: Words | null;
}

export const harmless = (line: string): Command => ({ line, dataLoss: null });
export const destructive = (line: string, dataLoss: Words): Command => ({ line, dataLoss });

/** A line for a shell. Anybody may have written the names in it, so each value stays one word. */
export const shell = (parts: TemplateStringsArray, ...values: readonly (string | number)[]): string =>
  String.raw({ raw: parts }, ...values.map((value) => shellWord(String(value))));
