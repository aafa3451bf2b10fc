/** A nominal type that cannot be confused with its underlying type: `Brand<bigint, 'Zxid'>`. */
export type Brand<Carrier, Name extends string> = Carrier & { readonly __brand: Name };
