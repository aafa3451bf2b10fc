/** The refusals of the console and of zkData for roots that do not exist. */

export const bothMissingText = (left: string, right: string): string =>
  `Neither ${left} nor ${right} exists. Check both paths.`;

/** A mistyped left root makes the whole right side look superfluous. */
export const missingSourceText = (left: string, right: string): string =>
  `${left} does not exist, so a sync would delete all of ${right}. Check the path, or delete that subtree directly.`;

export const notSavedText = (file: string, path: string, saved: readonly string[]): string =>
  `${file} does not cover ${path}. ${saved.length === 0 ? 'It has no znodes.' : `It has ${savedPathsText(saved)}.`}`;

const namedMax = 10;

export const savedPathsText = (saved: readonly string[]): string =>
  saved.slice(0, namedMax).join(', ') +
  (saved.length > namedMax ? ` and ${saved.length - namedMax} more` : '');
