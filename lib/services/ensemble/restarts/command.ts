import { isIP } from 'node:net';
import type { Member } from '@/lib/base/connection-string';

/** The value of each placeholder, or null if it is unknown. */
export type Placeholders = Readonly<Record<'name' | 'host' | 'port' | 'id', string | null>>;

/** The id is reported by a member, so only a number is accepted. */
export const placeholdersOf = ({ host, port }: Member, id: string | null): Placeholders => ({
  name: isIP(host) === 0 ? host.split('.')[0]! : null,
  host,
  port: String(port),
  id: id !== null && /^\d{1,19}$/.test(id) ? id : null,
});

/** `${HOME}` is left to the shell, and `{{word}}` is the escape for `{word}`. */
const placeholder = /\{(\{\w+\})\}|(?<!\$)\{(\w+)\}/g;

export function fillPlaceholders(
  run: readonly string[],
  values: Placeholders,
): { words: string[]; unknown: string[] } {
  const known = new Map(Object.entries(values));
  const unknown: string[] = [];
  const words = run.map((word) =>
    word.replace(placeholder, (whole, literal: string | undefined, name: string) => {
      const value = literal ?? known.get(name) ?? null;
      if (value === null) unknown.push(name);
      return value ?? whole;
    }),
  );
  return { words, unknown };
}
