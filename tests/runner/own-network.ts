import { existsSync } from 'node:fs';
import { ForksPoolWorker, type PoolOptions, type PoolRunnerInitializer } from 'vitest/node';

/** A pool for Vitest whose workers each have a network namespace with only loopback. */

export const canUnshare = process.getuid?.() === 0 && existsSync('/usr/bin/ip');

const name = 'own-network';
// The programs in tests/field listen on fixed ports below 47,000, which outgoing connections must not take.
const script = 'echo 47000 65535 > /proc/sys/net/ipv4/ip_local_port_range; ip link set lo up && exec "$@"';

class OwnNetworkWorker extends ForksPoolWorker {
  override readonly name = name;

  constructor(options: PoolOptions) {
    super(options);
    this.execArgv = ['--net', 'sh', '-c', script, 'sh', process.execPath, ...options.execArgv];
  }

  /** Vitest has no option for a worker's program. It calls `fork` at once, and that starts `process.execPath`. */
  override start(): Promise<void> {
    const node = process.execPath;
    process.execPath = 'unshare';
    try {
      return super.start();
    } finally {
      process.execPath = node;
    }
  }
}

export const ownNetworkPool: PoolRunnerInitializer = {
  name,
  createPoolWorker: (options) => new OwnNetworkWorker(options),
};
