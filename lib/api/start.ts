import { z } from 'zod';
import { memberRole } from './overview';

/** The ways to a first cluster that need no address: a server on the console's own machine, and the bundled servers. */

export const localEnsemble = z.object({
  /** The connection string of the members that answered. */
  connect: z.string(),
  /** False if the server has no quorum. It then reports nothing else. */
  isServing: z.boolean(),
  product: z.string().nullable(),
  version: z.string().nullable(),
  /** The role of each member, as `srvr` reports it. */
  roles: z.array(memberRole),
  znodes: z.number().nullable(),
});
export type LocalEnsemble = z.infer<typeof localEnsemble>;

export const localEnsemblesResponse = z.object({
  /** The servers on 127.0.0.1:2181 to 2183 that no cluster uses yet, grouped by ensemble. */
  ensembles: z.array(localEnsemble),
});
export type LocalEnsemblesResponse = z.infer<typeof localEnsemblesResponse>;

export const bundledStatus = z.object({
  kind: z.enum(['ensemble', 'single']),
  state: z.enum(['running', 'starting', 'stopping', 'stopped']),
  /** The id of their cluster, which exists only while they run. */
  cluster: z.string(),
  /** Their present or last connection string. */
  connect: z.string(),
  /** Whether a start uses other ports if these are taken. */
  mayMove: z.boolean(),
  /** Whether they have run in this data folder. */
  hasData: z.boolean(),
});
export type BundledStatus = z.infer<typeof bundledStatus>;

export const bundledResponse = z.object({
  /** Null if the console was started with other clusters in their place. */
  bundled: bundledStatus.nullable(),
});
export type BundledResponse = z.infer<typeof bundledResponse>;

/** The details of the error `BUNDLED_NOT_STARTED`. */
export type BundledFailure =
  | { readonly reason: 'portTaken'; readonly port: number }
  | { readonly reason: 'folderInUse'; readonly folder: string; readonly pid: number }
  | { readonly reason: 'failed' };
