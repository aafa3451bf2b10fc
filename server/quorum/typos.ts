/** Mistakes that are hard to see in a value. The sentences begin with a space, and follow an error about that value. */

export const commentHint = ' A comment needs its own line: after a value, # is part of the value.';

/** Returns '' if the value has no such mistake. */
export function typoHints(value: string): string {
  const commentAt = value.search(/(?<=.)#/);
  const meant = commentAt < 0 ? value : value.slice(0, commentAt);
  const hints = [...new Set(meant.match(/[：；]/g))].map(
    (wide) => ` Replace the full-width "${wide}" with "${wide.normalize('NFKC')}".`,
  );
  return `${hints.join('')}${commentAt < 0 ? '' : commentHint}`;
}
