import { z } from 'zod';

/**
 * GET /known-names returns names for the command palette, from the last scans for applications. It sends no request to
 * the members. The result is never complete, and a znode may have been deleted since.
 */
export const knownNamesResponse = z.object({
  lists: z.array(
    z.object({
      path: z.string(),
      /** Without encoded URLs, such as Dubbo's providers. */
      names: z.array(z.string()),
      /** The children are services of Dubbo, Spring Cloud or Curator. */
      hasServices: z.boolean(),
    }),
  ),
  /** Dubbo's registries, the largest first. */
  registries: z.array(
    z.object({
      root: z.string(),
      hosts: z.array(z.string()),
      applications: z.array(z.string()),
      /** The children of the root that have no `providers`. A large registry has no list for each interface. */
      withoutProviders: z.array(z.string()),
      /** The interfaces that only `mapping` names. */
      mappedOnly: z.array(z.string()),
    }),
  ),
  /** The first scan has not ended. */
  isScanning: z.boolean(),
  /** Some lists were left out, because the reply reached its size limit. */
  isCut: z.boolean(),
});
export type KnownNamesResponse = z.infer<typeof knownNamesResponse>;
