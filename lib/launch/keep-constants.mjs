// esbuild writes each constant and class of a module as `var`, and has no setting against it. V8 then loads and checks them at every
// use, where it could compile them in. That costs the server about a fifth of the time of a large start.
import { transform } from 'esbuild';

/**
 * Makes a `const` of each `var` of a bundle's top level that is never assigned again. Values keep their columns, for the source map.
 * @param {string} code a bundle that is not minified, and has no line of a text that begins with `var`
 * @returns {Promise<string>}
 */
export async function keepConstants(code) {
  /** @param {ReadonlySet<string | undefined>} variables */
  const except = (variables) =>
    code.replace(/^var ([\w$]+) = /gm, (line, name) => (variables.has(name) ? line : `const ${name}=`));
  const { warnings } = await transform(except(new Set()), { logLevel: 'silent' });
  const assigned = warnings.filter(({ id }) => id === 'assign-to-constant');
  return except(new Set(assigned.map(({ text }) => /"([\w$]+)"/.exec(text)?.[1])));
}
