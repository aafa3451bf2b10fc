import os from 'node:os';
import path from 'node:path';

/** Expands `${name}` system properties like Java's PropertyExpander. */

/** Java's built-in properties that are also meaningful outside a JVM. */
const ownProperties: Readonly<Record<string, () => string>> = {
  '/': () => path.sep,
  'file.separator': () => path.sep,
  'path.separator': () => path.delimiter,
  'java.io.tmpdir': () => os.tmpdir(),
  'user.dir': () => process.cwd(),
  'user.home': () => os.homedir(),
  'user.name': () => os.userInfo().username,
};

export class PropertyNotSet extends Error {
  override readonly name = 'PropertyNotSet';

  constructor(readonly property: string) {
    super(`\${${property}} is not set`);
  }
}

/** Leaves `${{name}}` and unclosed braces unchanged. Throws a PropertyNotSet. */
export function expandProperties(text: string, properties: ReadonlyMap<string, string>): string {
  return text.replace(/\$\{\{(?:[^]*?\}\}|[^]*)|\$\{([^}]*)\}/g, (all, name?: string) => {
    if (name === undefined) return all;
    const value =
      properties.get(name) ?? (Object.hasOwn(ownProperties, name) ? ownProperties[name]!() : null);
    if (value === null) throw new PropertyNotSet(name);
    return value;
  });
}
