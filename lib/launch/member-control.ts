import { memberName } from '@/lib/base/connection-string';
import { injectedFailureMsMax, injectedFailures } from '@/lib/api/injected-failures';
import { bundledHost } from '@/lib/config/bundled';
import type { BundledControl } from '@/lib/config/bundled-control';
import type { ServerProcess } from './server-process';

/** Implements `BundledControl` for the given processes, which are keyed by client port. */
export function memberControl(processes: ReadonlyMap<number, ServerProcess>): BundledControl {
  const byName = new Map(
    [...processes].map(([port, process]) => [memberName({ host: bundledHost, port }), process]),
  );
  const bounded = (ms: number): number => Math.min(ms, injectedFailureMsMax);
  return {
    members: [...byName.keys()],
    stop: (member, forMs) => byName.get(member)?.stopFor(bounded(forMs)) ?? false,
    inject: (member, fault, forMs) => byName.get(member)?.send({ fault, forMs: bounded(forMs) }) ?? false,
    restore() {
      for (const process of byName.values()) {
        process.resume();
        for (const fault of injectedFailures) process.send({ fault, forMs: 0 });
      }
    },
  };
}
