/** An mntr key that has a chart. The URL holds it as `rate:zk_proposal_count` or `value:zk_learners`. */
export interface ChartedKey {
  readonly name: string;
  readonly mode: 'value' | 'rate';
}

/** Limited, because each chart sends its own requests. */
export const chartedKeysMax = 12;

/** Ignores entries that are malformed, repeated or too many. */
export function parseChartedKeys(entries: readonly string[]): ChartedKey[] {
  const keys = new Map<string, ChartedKey>();
  for (const entry of entries) {
    const [, mode, name] = /^(value|rate):(.{1,400})$/.exec(entry) ?? [];
    if (name !== undefined) keys.set(name, { name, mode: mode === 'rate' ? 'rate' : 'value' });
  }
  return [...keys.values()].slice(0, chartedKeysMax);
}

export function chartedKeyText({ name, mode }: ChartedKey): string {
  return `${mode}:${name}`;
}

/** Returns the keys that contain every word of the search, with an exact match first and statistics last. */
export function matchingKeys<Key extends { readonly name: string }>(
  keys: readonly Key[],
  search: string,
): Key[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const isExact = ({ name }: Key) => Number([words.join('_'), `zk_${words.join('_')}`].includes(name));
  const isStatistic = ({ name }: Key) => Number(/^zk_(avg|min|max|cnt|sum|p\d+)_/.test(name));
  return keys
    .filter(({ name }) => words.every((word) => name.toLowerCase().includes(word)))
    .sort((left, right) => isExact(right) - isExact(left) || isStatistic(left) - isStatistic(right));
}

/** Applies the edit from `before` to `after` to the user's own charts. Beyond the limit, the oldest ones go. */
export function withEdit(
  own: readonly ChartedKey[],
  before: readonly ChartedKey[],
  after: readonly ChartedKey[],
): ChartedKey[] {
  const keys = new Map(own.map((key) => [key.name, key]));
  for (const { name } of before) if (!after.some((key) => key.name === name)) keys.delete(name);
  for (const key of after)
    if (!before.some(({ name, mode }) => name === key.name && mode === key.mode)) keys.set(key.name, key);
  return [...keys.values()].slice(-chartedKeysMax);
}
