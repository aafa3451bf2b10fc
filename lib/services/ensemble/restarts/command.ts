import { isIP } from 'node:net';
import type { Member } from '@/lib/base/connection-string';

/** The configured command for one member. Pure. */

/** What placeholders stand for; null where it is unknown. */
export type Placeholders = Readonly<Record<'name' | 'host' | 'port' | 'id', string | null>>;

/** The id comes from a member, so it counts only if it is a number. */
export const placeholdersOf = ({ host, port }: Member, id: string | null): Placeholders => ({
  name: isIP(host) === 0 ? host.split('.')[0]! : null,
  host,
  port: String(port),
  id: id !== null && /^\d{1,19}$/.test(id) ? id : null,
});

/** `${HOME}` belongs to a shell, and `{{word}}` stands for `{word}`. */
const placeholder = /\{(\{\w+\})\}|(?<!\$)\{(\w+)\}/g;

export function filled(run: readonly string[], values: Placeholders): { words: string[]; unknown: string[] } {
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
