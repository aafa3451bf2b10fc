/** The JSON-path grammar of checks and comparison rules: `$.hosts[0].name`, `$['a.b']`, `$["a.b"]`, `$.servers[*]`, `$.*`. */

export interface JsonPathStep {
  readonly kind: 'name' | 'quoted' | 'index' | 'wildcard';
  readonly text: string;
}

const stepPattern = /\.([^.[\]]+)|\[(?:(\d+|\*)|'([^']*)'|"([^"]*)")\]/gy;

export function parseJsonPath(path: string): JsonPathStep[] | null {
  const matches = [...path.slice(1).matchAll(stepPattern)];
  if (`$${matches.map(([whole]) => whole).join('')}` !== path) return null;
  return matches.map(([, name, index, single, double]): JsonPathStep => {
    const text = name ?? index;
    if (text === undefined) return { kind: 'quoted', text: single ?? double! };
    return { kind: text === '*' ? 'wildcard' : name === undefined ? 'index' : 'name', text };
  });
}
