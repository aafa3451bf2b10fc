/**
 * State that exists once in the console's process. The launcher and each of Next's bundles have their own copy of a
 * module, so the instances are kept on `globalThis` by name.
 */

/** The typed key of one instance. Calling it returns the instance, which is created on first use. */
export interface Singleton<Value> {
  (): Value;
  /** Removes a closed instance, so that the next call creates a new one. */
  readonly drop: () => void;
}

const holder = globalThis as Record<symbol, Map<string, unknown> | undefined>;
const instances = (holder[Symbol.for('zoodeck.singletons')] ??= new Map<string, unknown>());

/**
 * Declares a singleton. Each name has one declaration, and therefore one type. A check at run time would mistake the
 * copies of a module for rivals, so tests/rules/singletons.test.ts checks the source.
 */
export function singleton<Value>(name: string, make: () => Value): Singleton<Value> {
  const get = (): Value => {
    if (!instances.has(name)) instances.set(name, make());
    return instances.get(name) as Value;
  };
  return Object.assign(get, { drop: () => void instances.delete(name) });
}
