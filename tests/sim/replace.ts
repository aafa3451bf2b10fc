type Method<Owner, Name extends keyof Owner> = Owner[Name] extends (...args: infer Args) => infer Result
  ? (this: Owner, ...args: Args) => Result
  : never;

/** Replaces a method, and returns a function that restores the original. */
export function replace<Owner extends object, Name extends keyof Owner & string>(
  owner: Owner,
  name: Name,
  make: (original: Method<Owner, Name>) => Method<Owner, Name>,
): () => void {
  const original = owner[name] as Method<Owner, Name>;
  Object.assign(owner, { [name]: make(original) });
  return () => void Object.assign(owner, { [name]: original });
}
