// esbuild emits every top-level constant and class as `var`, and has no option to prevent that. V8 then loads and
// checks them on every use instead of inlining them. That costs the server about a fifth of its startup time with large
// data.
import { transform } from 'esbuild';

/**
 * Turns each top-level `var` that is never reassigned into a `const`. Values keep their columns, for the source map.
 * @param code an unminified bundle in which no line inside a string starts with `var`
 */
export async function keepConstants(code: string): Promise<string> {
  const except = (variables: ReadonlySet<string | undefined>) =>
    code.replace(/^var ([\w$]+) = /gm, (line, name: string) =>
      variables.has(name) ? line : `const ${name}=`,
    );
  const { warnings } = await transform(except(new Set()), { logLevel: 'silent' });
  const assigned = warnings.filter(({ id }) => id === 'assign-to-constant');
  return except(new Set(assigned.map(({ text }) => /"([\w$]+)"/.exec(text)?.[1])));
}
