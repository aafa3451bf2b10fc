import { shellWord } from '@/lib/base/shell-line';

/** A command that people paste into a shell. Anybody may have written the names in it, so each value stays one word. */
export const shell = (parts: TemplateStringsArray, ...values: readonly (string | number)[]): string =>
  String.raw({ raw: parts }, ...values.map((value) => shellWord(String(value))));
