import type { SshTarget } from '@/lib/base/ssh-target';
import type { SshSettings } from '@/lib/config/tunnel-schema';
import { DirectiveError } from './config-lines';
import type { SshOptions } from './config-options';
import { configFiles, proxyOf, readOptions, type SshCall } from './config-reader';
import { type Hop, hopOf } from './hop';
import { hopError } from './hop-error';
import { chainOf, proxyCalls } from './proxy-calls';

/** Resolves the route to a host as `ssh` does. */

export interface Route {
  readonly jumps: readonly Hop[];
  /** The name or address to connect to: the `HostName` of the target. */
  readonly host: string;
}

const hopsMax = 10;

async function withHopError<T>({ host }: SshTarget, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw hopError({ kind: 'host', label: host }, 'configuration', { why: (error as Error).message });
  }
}

const callOf = ({ config, jump }: SshSettings, target: SshTarget): SshCall => ({
  target,
  files: configFiles(config),
  presets: [],
  hasJump: jump.length > 0,
});

/** Returns the hops of the chain, after those that lead to its first host. `behind` hops follow it. */
async function hopsOf(settings: SshSettings, chain: readonly SshCall[], behind: number): Promise<Hop[]> {
  const hops: Hop[] = [];
  for (const call of chain) {
    const options = await readOptions(call);
    if (!call.hasJump) hops.push(...(await hopsBefore(settings, call, options, behind + chain.length)));
    hops.push(hopOf(settings, options, 'jump'));
  }
  return hops;
}

async function hopsBefore(settings: SshSettings, call: SshCall, options: SshOptions, behind: number) {
  const proxy = proxyOf(options);
  if (proxy === null) return [];
  const chain = proxyCalls(proxy, options, call.files);
  if (behind + chain.length > hopsMax)
    throw new DirectiveError(proxy, `leads through more than ${hopsMax} hosts, or forms a loop`);
  return hopsOf(settings, chain, behind);
}

export const routeTo = (settings: SshSettings, target: SshTarget): Promise<Route> =>
  withHopError(settings.jump[0] ?? target, async () => {
    const call = callOf(settings, target);
    const options = await readOptions(call);
    const jumps = call.hasJump
      ? await hopsOf(settings, chainOf(settings.jump, call.files), 0)
      : await hopsBefore(settings, call, options, 0);
    return { jumps, host: options.host };
  });

/** A host on which the console runs a command. */
export const lastHop = (settings: SshSettings, target: SshTarget): Promise<Hop> =>
  withHopError(target, async () => hopOf(settings, await readOptions(callOf(settings, target)), 'host'));
