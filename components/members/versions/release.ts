/** Compares release numbers such as `3.9.7`. Anything after the third number is ignored. */

const numbersOf = (release: string): number[] =>
  release.split('.', 3).map((part) => Number.parseInt(part, 10));

export function compareReleases(left: string, right: string): number {
  const theirs = numbersOf(right);
  return (
    numbersOf(left)
      .map((number, index) => number - theirs[index]!)
      .find((difference) => difference !== 0) ?? 0
  );
}

export const releaseLineOf = (release: string): string => numbersOf(release).slice(0, 2).join('.');

/** Whether `release` includes a change. `cameWith` has the first release with it in each release line, oldest first. */
export function hasChange(release: string, cameWith: readonly string[]): boolean {
  const first = cameWith.find((one) => releaseLineOf(one) === releaseLineOf(release)) ?? cameWith.at(-1)!;
  return compareReleases(release, first) >= 0;
}
