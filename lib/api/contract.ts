import type { z } from 'zod';

/** What a caller sends to a route and gets back, derived from the route's schemas. This file has only types. */

/**
 * A query value is text on the wire. A schema that coerces it accepts anything, so its result is the type to send.
 * Lists are left out, because proxies reject long URLs.
 */
type QueryValues<Input, Output> = {
  readonly [
    Name in keyof Input as Input[Name] extends readonly unknown[] ? never : Name
  ]: unknown extends Input[Name] ? Output[Name & keyof Output] : Input[Name];
};

/** A body is only serialized, so it may have readonly parts. */
type DeepReadonly<Value> = Value extends object
  ? { readonly [Name in keyof Value]: DeepReadonly<Value[Name]> }
  : Value;

/** A part is `undefined` if the route has no schema for it. */
export interface Contract<Query, Body, Reply, Param> {
  /** The names of the path's placeholders, apart from `[cluster]`. */
  readonly param: Param;
  readonly query: Query extends z.ZodUndefined ? undefined : QueryValues<z.input<Query>, z.output<Query>>;
  readonly body: DeepReadonly<z.input<Body>>;
  readonly reply: z.output<Reply>;
}
